#include "runtime/administration.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "features/outage/copy/copyfile.h"
#include "features/signin/settings/signinsettingsfeature.h"
#include "platform/cluster/newstart.h"
#include "platform/cluster/schemaupgrade.h"
#include "platform/storage/dialect.h"
#include "platform/storage/schemastore.h"
#include "runtime/datafolder.h"
#include "runtime/migrateddatabase.h"
#include "runtime/secretkey.h"

#include <QFile>
#include <QTextStream>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The database of a node that may never have run here.
Result<std::unique_ptr<Database>> openDatabase(const NodeOptions &options)
{
    if (const auto made = makeDataFolder(options.dataPath); !made)
        return tl::unexpected(made.error());
    return Database::open(options.database);
}

} // namespace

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

Result<void> migrateNow(const NodeOptions &options, const QString &by)
{
    auto database = openDatabase(options);
    if (!database)
        return tl::unexpected(database.error());
    TRY(requireOwnDatabase(**database));
    QTextStream out(stdout);
    MigrationOptions migration = clusterMigration(options.instanceName, {});
    migration.patience = options.migrationPatience;
    migration.report = [&out](const MigrationProgress &progress) {
        out << u"step %1 of %2 %3"_s.arg(progress.step).arg(progress.steps).arg(progress.waitingFor).trimmed() << '\n' << Qt::flush;
    };
    TRY(migrate(**database, migration));
    if (options.database.kind == DatabaseKind::Sqlite)
        return {};
    return recordNewStart(**database, {NewStart::Command::Migrate, by, clusterOfCopyIn(options.dataPath),
                                       existingSecretKey(options.security.secretKey, options.dataPath).value_or(Secret())});
}

Result<QStringList> pendingSteps(const NodeOptions &options)
{
    DatabaseOptions database = options.database;
    if (database.kind == DatabaseKind::Sqlite && !QFile::exists(database.path))
        database.path = u":memory:"_s; // a file that is not there is as empty, and a look must not make it
    const auto opened = Database::open(database);
    if (!opened)
        return tl::unexpected(opened.error());
    return pendingMigrations(**opened, {}).map([](const PendingMigrations &pending) {
        QStringList lines;
        for (const MigrationStep &step : pending.now)
            lines += step.fileName();
        for (const MigrationStep &step : pending.later)
            lines += step.fileName() + (step.phase == MigrationPhase::Backfill ? " (run by the nodes while they serve requests)"_L1
                                                                               : " (run by the nodes a day after the upgrade)"_L1);
        return lines;
    });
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
