#include "runtime/administration.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "features/signin/settings/signinsettingsfeature.h"
#include "platform/storage/dialect.h"
#include "platform/storage/schemastore.h"
#include "runtime/migrateddatabase.h"
#include "runtime/secretkey.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<StoredMethods> storedSignInMethods(const NodeOptions &options, Database &database)
{
    const auto hasTable =
        TRY(database.selectOne(database.dialect().tableExists(), {u"sign_in_setting"_s}, [](const Row &) { return true; }));
    if (!hasTable)
        return StoredMethods();
    const SystemClock clock;
    const Secret key = existingSecretKey(options.security.secretKey, options.dataPath).value_or(Secret());
    KeyRing keys(key.isEmpty() ? Secret("none") : key, clock); // without the key, all rows count as undecryptable
    return readStoredMethods(database, keys);
}

Result<std::unique_ptr<Database>> openServedDatabase(const NodeOptions &options)
{
    const bool isFile = options.database.kind == DatabaseKind::Sqlite;
    const auto unused =
        fail(ErrorCode::NotFound,
             u"no node has used the database %1 yet: pass the node's configuration with --config or environment variables"_s.arg(
                 isFile ? options.database.path : options.database.name));
    if (isFile && !QFile::exists(options.database.path))
        return unused;
    auto database = openForDbMigration(options.database, options.database.statementTimeout);
    if (!database)
        return database;
    TRY(requireOwnDatabase(**database));
    const auto hasSchema = SchemaStore(**database).exists();
    if (!hasSchema)
        return tl::unexpected(hasSchema.error());
    if (!*hasSchema)
        return unused;
    return database;
}

} // namespace mdash
