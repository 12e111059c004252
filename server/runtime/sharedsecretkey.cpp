#include "runtime/sharedsecretkey.h"

#include "base/try.h"
#include "platform/crypto/random.h"
#include "platform/storage/schemastore.h"
#include "runtime/secretkey.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool lacksSharedKey(const NodeOptions &options)
{
    return options.database.kind != DatabaseKind::Sqlite && options.security.secretKey.isEmpty();
}

bool lacksRequiredKey(const NodeOptions &options)
{
    return lacksSharedKey(options) && options.settings->boolean(u"security"_s, u"require_secret_key"_s);
}

Result<void> requiredKeyError()
{
    return fail(ErrorCode::InvalidInput,
                u"[security] secret_key is not set, but a shared database needs it: a generated key would be "
                "lost with this node's disk, and all stored secrets with it. Generate one with \"openssl rand -base64 36\", and give "
                "it to all nodes as GF_SECURITY_SECRET_KEY"_s);
}

} // namespace

std::optional<Finding> generatedKeyWarning(const NodeOptions &options)
{
    if (!lacksSharedKey(options))
        return std::nullopt;
    return Finding{
        u"secret-key-generated"_s,
        FindingLevel::Yellow,
        u"secret_key"_s,
        {},
        userText("cluster.secretKeyGenerated",
                 u"[security] secret_key is not set, so all stored secrets are lost if the node's data directory is lost."_s),
        userText(
            "cluster.secretKeyGeneratedAdvice",
            u"Set it on all nodes. If the cluster has already run, use the content of the file secret_key in the first node's data directory."_s)};
}

Result<Secret> startupSecretKey(const NodeOptions &options)
{
    if (!lacksRequiredKey(options))
        return secretKeyOf(options.security.secretKey, options.dataPath);
    const Secret earlier = TRY(existingSecretKey({}, options.dataPath));
    return earlier.isEmpty() ? Secret(randomBytes(32).toHex()) : earlier;
}

Result<void> requireKeyForNewCluster(const NodeOptions &options, Database &database)
{
    if (!lacksRequiredKey(options))
        return {};
    SchemaStore schema(database);
    const bool hasSchema = TRY(schema.exists());
    if (!hasSchema)
        return requiredKeyError();
    const QString keyCheck = TRY(schema.keyCheck());
    return keyCheck.isEmpty() ? requiredKeyError() : Result<void>();
}

Result<void> checkRequiredKey(const NodeOptions &options)
{
    const Secret key = TRY(existingSecretKey(options.security.secretKey, options.dataPath));
    return key.isEmpty() && lacksRequiredKey(options) ? requiredKeyError() : Result<void>();
}

} // namespace mdash
