#include "commands/migrations.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigration.h"
#include "features/outage/copy/copyfile.h"
#include "platform/cluster/newstart.h"
#include "platform/cluster/schemaupgrade.h"
#include "runtime/administration.h"
#include "runtime/datafolder.h"
#include "runtime/migrateddatabase.h"
#include "runtime/rulemigration.h"
#include "runtime/secretkey.h"
#include "runtime/switchmigration.h"

#include <QFile>
#include <QLoggingCategory>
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

} // namespace

Result<void> migrateNow(const NodeOptions &options, const QString &by, bool acceptsChanges)
{
    auto database = openDatabase(options);
    if (!database)
        return tl::unexpected(database.error());
    TRY(requireOwnDatabase(**database));
    if (!acceptsChanges)
        TRY(requireNothingToAccept(**database, *options.settings));
    QTextStream out(stdout);
    MigrationOptions migration = clusterMigration(options.instanceName, {});
    migration.patience = options.migrationPatience;
    migration.report = [&out](const MigrationProgress &progress) {
        out << u"step %1 of %2 %3"_s.arg(progress.step).arg(progress.steps).arg(progress.waitingFor).trimmed() << '\n' << Qt::flush;
    };
    TRY(migrate(**database, migration));
    TRY(turnSwitchesOff(**database));
    TRY(migrateRules(**database));
    if (options.database.kind == DatabaseKind::Sqlite)
        return {};
    return recordNewStart(**database, {NewStart::Command::Migrate, by, clusterOfCopyIn(options.dataPath),
                                       existingSecretKey(options.security.secretKey, options.dataPath).value_or(Secret())});
}

Result<QStringList> pendingSteps(const NodeOptions &options)
{
    DatabaseOptions database = options.database.forLooking();
    if (database.kind == DatabaseKind::Sqlite && !QFile::exists(database.path))
        database.path = u":memory:"_s; // a file that is not there is as empty, and a look must not make it
    const auto opened = Database::open(database);
    if (!opened)
        return tl::unexpected(opened.error());
    const QStringList changes = TRY(changesToAccept(**opened, *options.settings));
    return pendingMigrations(**opened, {}).map([&changes](const PendingMigrations &pending) {
        QStringList lines;
        for (const QString &change : changes)
            lines += u"needs --accept-changes: "_s + change;
        for (const MigrationStep &step : pending.now)
            lines += step.fileName();
        for (const MigrationStep &step : pending.later)
            lines += step.fileName() + (step.phase == MigrationPhase::Backfill ? " (run by the nodes while they serve requests)"_L1
                                                                               : " (run by the nodes a day after the upgrade)"_L1);
        return lines;
    });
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
