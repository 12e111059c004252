#include "runtime/migrateddatabase.h"

#include "base/try.h"
#include "features/operations/backup/restore.h"
#include "features/operations/dbmigration/dbmigration.h"
#include "platform/storage/foreigndatabase.h"
#include "runtime/secretkey.h"
#include "runtime/successionexchange.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> refuseGrafanaTables(const std::function<bool(const char *)> &has)
{
    if (has("schema_step") || !(has("org") || has("dashboard")))
        return {};
    return fail(ErrorCode::Conflict,
                u"the database contains tables of another application and was not changed; expected an empty database. If it is "
                "Grafana's, configure a new one in [database] and run: metrics-dashboard-server import-database --from PATH|URL"_s);
}

} // namespace

Result<void> refuseGrafanaFile(DatabaseOptions options)
{
    if (options.kind != DatabaseKind::Sqlite || !QFile::exists(options.path))
        return {};
    options.isProbe = true;
    const auto file = ForeignDatabase::open(options);
    if (!file || (*file)->has("restore_in_progress"))
        return {}; // reported when the database is opened
    return refuseGrafanaTables([&](const char *table) { return (*file)->has(table); });
}

Result<void> requireOwnDatabase(Database &database)
{
    const bool isRestoring = TRY(hasUnfinishedRestore(database));
    if (isRestoring)
        return fail(ErrorCode::PreconditionFailed, u"a restore into this database has not finished; wait for it, or run restore again"_s);
    const QStringList tables = TRY(readTableNames(database));
    return refuseGrafanaTables([&](const char *table) { return tables.contains(QLatin1StringView(table)); });
}

Result<NodeOptions> followDbMigrations(NodeOptions options)
{
    if (options.database.kind == DatabaseKind::Sqlite && !QFile::exists(options.database.path))
        return options;
    const auto migration =
        Database::open(options.database.forLooking()).and_then([](const auto &database) { return DbMigrationStore(*database).find(); });
    if (!migration || migration->state != StoredDbMigration::State::MigratedAway)
        return options;
    if (options.followedMoves.contains(migration->id)) // the URL points to a copy of the source database
        return fail(ErrorCode::PreconditionFailed,
                    userText("dbMigration.migratedToItself", u"the database %1 is marked as migrated to itself; set [database] url"_s,
                             migration->report.to));
    const Secret key = TRY(secretKeyOf(options.security.secretKey, options.dataPath));
    const Secret url = TRY(forwardingUrl(*migration, key));
    DatabaseOptions migrated = TRY(migratedDatabase(url, options.database));
    options.database = std::move(migrated);
    options.database.succession = makeSuccession(options);
    options.followedMoves.append(migration->id);
    return followDbMigrations(std::move(options));
}

Result<void> requireServable(Database &database, const NodeOptions &options)
{
    TRY(requireOwnDatabase(database));
    DbMigrationStore store(database);
    const StoredDbMigration migration = TRY(store.find());
    if (migration.state == StoredDbMigration::State::MigratedAway)
        return fail(ErrorCode::PreconditionFailed,
                    userText("dbMigration.migratedTo", u"the database was migrated to %1"_s, migration.report.to), databaseMigratedAway);
    if (migration.state != StoredDbMigration::State::Importing)
        return {};
    if (!options.followedMoves.contains(migration.id))
        return fail(ErrorCode::PreconditionFailed,
                    userText("dbMigration.targetIncomplete",
                             u"the migration from %1 to this database has not finished; start the node with the old database"_s,
                             migration.report.from));
    StoredDbMigration arrived = migration;
    arrived.state = StoredDbMigration::State::Imported;
    TRY(store.replace(migration, arrived));
    return {};
}

Finding outdatedDatabaseSetting()
{
    return {
        u"database-moved"_s,
        FindingLevel::Yellow,
        {},
        {},
        userText(
            "dbMigration.settingsOutdated",
            u"The configuration still refers to the old database. If that is removed, the node will not find the new database at its next start."_s),
        userText("dbMigration.settingsOutdatedAdvice", u"Set [database] url to the new database, and restart the node."_s),
        0};
}

} // namespace mdash
