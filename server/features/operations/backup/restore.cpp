#include "features/operations/backup/restore.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationtarget.h"
#include "platform/cluster/lostcommits.h"
#include "platform/storage/dialect.h"
#include "platform/storage/migrator.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// This table marks a restore while the schema is being created. After that, restoreClaim() does.
const QString restoreMarker = u"restore_in_progress"_s;

StoredDbMigration restoreClaim()
{
    return {.id = u"restore"_s, .state = StoredDbMigration::State::Importing, .report = {.from = u"a backup"_s}};
}

Result<void> requireRestorable(Database &target, const QStringList &tables)
{
    const auto notEmpty = [](const QString &content) {
        return fail(ErrorCode::PreconditionFailed,
                    u"the database is not empty: it contains %1; restore into a new database before any node starts on it"_s.arg(content));
    };
    const QSet<QString> ours = TRY(ownTableNames());
    const bool isOurs = tables.contains("schema_state"_L1) || tables.contains(restoreMarker);
    for (const QString &table : tables) {
        if (!isOurs || (!ours.contains(table) && table != restoreMarker))
            return notEmpty(u"the table "_s + table);
    }
    const StoredDbMigration claim = TRY(DbMigrationStore(target).find());
    if (claim.id == restoreClaim().id)
        return {};
    const auto unused = requireEmptyTarget(target, {});
    return !unused && unused.error().code == ErrorCode::PreconditionFailed ? notEmpty(u"the data of a cluster"_s) : unused;
}

/// Leaves only the marker, because an existing schema may be of another release than the backup.
Result<void> clearForRestore(Database &target)
{
    QStringList tables = TRY(readTableNames(target));
    TRY(requireRestorable(target, tables));
    if (!tables.removeOne(restoreMarker))
        TRY(target.run(u"CREATE TABLE %1 (one SMALLINT NOT NULL PRIMARY KEY)"_s.arg(restoreMarker)));
    std::ranges::partition(tables, [](const QString &table) { return table != "database_move"_L1; }); // the claim outlives the rows
    for (const QString &table : std::as_const(tables))
        TRY(target.run(u"DROP TABLE "_s + table));
    return {};
}

/// Creates the schema that the backup had. The first node upgrades it as usual.
Result<void> createSchemaOfBackup(Database &target, const BackupHeader &header)
{
    MigrationOptions options;
    options.release = header.schema.expanded;
    options.until = header.schema.contracted < header.schema.expanded ? MigrationPhase::Backfill : MigrationPhase::Contract;
    options.omits = [&](const MigrationStep &step) { return !header.steps.contains(step.checksum); };
    options.nodeName = u"restore"_s;
    options.afterStatement = [] { return failPoint(FailPoint::MigrationStatement); };
    TRY(migrate(target, options));
    TRY(claimTarget(target, header.schema.clusterId, header.keyCheck, restoreClaim()));
    return target.run(u"DROP TABLE "_s + restoreMarker);
}

/// PostgreSQL builds an index much faster than it maintains one. Returns the statements that create them again.
Result<QStringList> dropIndexesOf(Database &target, const TableSchema &table)
{
    QStringList removals, definitions;
    TRY(target.forEach(
        u"SELECT indexrelid::regclass::text, pg_get_indexdef(indexrelid), pg_get_constraintdef(c.oid) FROM pg_index"
        " LEFT JOIN pg_constraint c ON conindid = indexrelid WHERE indrelid = ?::regclass"_s,
        {table.name}, [&](const Row &row) {
            const QString name = row.text(0);
            removals.append(row.isNull(2) ? u"DROP INDEX "_s + name : u"ALTER TABLE %1 DROP CONSTRAINT %2"_s.arg(table.name, name));
            definitions.append(row.isNull(2) ? row.text(1) : u"ALTER TABLE %1 ADD CONSTRAINT %2 %3"_s.arg(table.name, name, row.text(2)));
        }));
    for (const QString &removal : std::as_const(removals))
        TRY(target.run(removal));
    return definitions;
}

Result<void> restoreTable(BackupReader &file, Database &target, TableCopy &copy, const TableSchema &table,
                          const TableCopy::Progress &progress)
{
    constexpr qint64 manyRows = 1000;
    RowChecksum expected;
    std::optional<QStringList> droppedIndexes;
    const auto nextPage = [&]() -> Result<std::vector<TableRow>> {
        auto page = TRY(file.nextPage(table));
        expected.add(page);
        if (expected.rows() > manyRows && !droppedIndexes && target.dialect().kind() == DatabaseKind::Postgres)
            droppedIndexes = TRY(dropIndexesOf(target, table));
        return page;
    };
    TRY(copy.fillTable(table, nextPage, progress));
    for (const QString &definition : droppedIndexes.value_or(QStringList()))
        TRY(target.run(definition));
    return copy.verifyTable(table, expected);
}

} // namespace

Result<void> restoreBackup(BackupReader &file, Database &target, const TableCopy::Progress &progress)
{
    const BackupHeader header = TRY(file.begin());
    TRY(clearForRestore(target));
    TRY(createSchemaOfBackup(target, header));
    const auto tables = TRY(readMigratedTables(target));
    TRY(requireSameTables(header.tables, tables));
    TableCopy copy(target, tables, restoreClaim());
    for (const TableSchema &table : tables) {
        TRY(target.execute(u"DELETE FROM "_s + table.name)); // rows that the schema migrations inserted
        TRY(restoreTable(file, target, copy, table, progress));
        if (const qint64 lastId = header.counters.at(table.name); table.hasSerial && lastId > 0)
            TRY(advanceSerialCounter(target, table.name, lastId));
    }
    TRY(failPoint(FailPoint::MoveCopied));
    TRY(releaseNodes(target));
    if (std::ranges::count(tables, u"cluster_task"_s, &TableSchema::name) > 0) // a backup or restart job cannot continue here
        TRY(target.execute(u"DELETE FROM cluster_task WHERE state = 'running'"_s));
    TRY(startNewTimeline(target));
    const bool isReleased = TRY(DbMigrationStore(target).replace(restoreClaim(), {}));
    return isReleased ? Result<void>() : fail(ErrorCode::Conflict, u"a database migration has taken over the database"_s);
}

Result<bool> hasUnfinishedRestore(Database &database)
{
    const QStringList tables = TRY(readTableNames(database));
    if (tables.contains(restoreMarker))
        return true;
    const StoredDbMigration claim = TRY(DbMigrationStore(database).find());
    return claim.id == restoreClaim().id;
}

} // namespace mdash
