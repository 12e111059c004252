#include "panels/upgrade/dashboardfile.h"

#include "base/textfile.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isEnvelope(const JsonValue &json)
{
    return json["dashboard"].isObject() && !json["title"].exists();
}

} // namespace

JsonValue withoutEnvelope(const JsonValue &json)
{
    return isEnvelope(json) ? json["dashboard"] : json;
}

Result<std::string> dashboardInFile(std::string_view bytes)
{
    auto text = decodeText(bytes);
    const auto document = text.and_then([](const std::string &json) { return JsonDocument::parse(json); });
    if (!document)
        return tl::unexpected(document.error());
    if (!document->root().isObject())
        return fail(ErrorCode::InvalidInput, u"expected a JSON object"_s);
    if (isEnvelope(document->root()))
        return std::string(rawMember(*text, "dashboard"));
    return text;
}

} // namespace mdash
