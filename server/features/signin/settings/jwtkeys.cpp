#include "features/signin/settings/jwtkeys.h"

#include "base/commontexts.h"
#include "base/textfile.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<KeySet> jwtKeysOfSetting(const MethodSettings &settings, const char *key)
{
    const QString value = settings.text(key).trimmed();
    std::string content = value.toStdString();
    if (std::string_view(key).ends_with("_file"))
        content = TRY(readTextFile(value, 1));
    else if (!value.startsWith(u'{') && !value.startsWith("-----"_L1))
        content = QByteArray::fromBase64(value.toLatin1()).toStdString();
    return std::string_view(key).starts_with("jwk") ? KeySet::fromJwks(content) : KeySet::fromPem(content, settings.text("key_id"));
}

} // namespace

Result<KeySet> configuredJwtKeys(const MethodSettings &settings)
{
    const char *key = "key_value";
    for (const char *other : {"key_file", "jwk_set_value", "jwk_set_file"}) {
        if (!settings.text(other).isEmpty())
            key = other;
    }
    return jwtKeysOfSetting(settings, key).map_error([&](const Error &error) {
        return Error{ErrorCode::InvalidInput, withLabel(key, error.detail)};
    });
}

} // namespace mdash
