#include "runtime/migrateddatabase.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigration.h"
#include "features/operations/dbmigration/restore.h"
#include "platform/storage/foreigndatabase.h"
#include "runtime/administration.h"
#include "runtime/secretkey.h"

#include <QFile>
#include <QLoggingCategory>
#include <QTextStream>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> printDbMigrationProgress(const DbMigrationReport &report)
{
    const QString rows = u"%1 of about %2 rows"_s.arg(report.rowsDone).arg(report.rows);
    QTextStream(stdout) << (report.step == "prepare"_L1   ? u"preparing both databases"_s
                            : report.step == "copy"_L1    ? u"copying: "_s + rows
                            : report.step == "compare"_L1 ? u"comparing checksums: "_s + rows
                                                          : u"copying recent changes: %1 rows"_s.arg(report.changedRows))
                        << '\n';
    return {};
}

void printMigrated(const DbMigrationReport &report, const NodeOptions &options)
{
    QTextStream out(stdout);
    for (const MigratedTable &table : report.tables) {
        if (table.rows > 0)
            out << u"  %1 %2 rows  %3\n"_s.arg(table.name, -24).arg(table.rows, 10).arg(table.checksum);
    }
    out << u"migrated to %1: the checksums of %2 tables match, and the old database was locked for %3 ms\n"_s.arg(
               report.to, QString::number(report.tables.size()), QString::number(report.pauseMs))
        << u"nodes switch over automatically; set [database] url on each node before you remove %1\n"_s.arg(report.from);
    if (options.security.secretKey.isEmpty())
        out << u"additional nodes need the content of %1/secret_key as [security] secret_key\n"_s.arg(options.dataPath);
}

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
        Database::open(options.database).and_then([](const auto &database) { return DbMigrationStore(*database).find(); });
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

Result<void> migrateDatabase(const NodeOptions &options, const Secret &url, const QString &by, bool isDryRun)
{
    QLoggingCategory::setFilterRules(u"mdash.migration.info=false\nmdash.storage=false"_s); // a failure is reported once, below
    const auto source = TRY(openServedDatabase(options));
    const Secret key = TRY(secretKeyOf(options.security.secretKey, options.dataPath));
    const DbMigrationRequest request{options.database, url, key, by};
    if (isDryRun) {
        return checkDbMigration(*source, request).map([](const DbMigrationReport &report) {
            QTextStream(stdout) << u"%1 rows can be migrated from %2 to %3\n"_s.arg(QString::number(report.rows), report.from, report.to);
        });
    }
    const StoredDbMigration migration = TRY(beginDbMigration(*source, request));
    return runDbMigration(request, migration, printDbMigrationProgress).map([&](const DbMigrationReport &report) {
        printMigrated(report, options);
    });
}

} // namespace mdash
