#include "features/operations/backup/backup.h"

#include "base/try.h"
#include "platform/storage/migrator.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> schemaIsChanging()
{
    return fail(ErrorCode::PreconditionFailed, u"a schema migration is in progress; back up again when it has finished"_s);
}

/// Omits unfinished backfills, which the nodes repeat after a restore.
Result<QStringList> completedSchemaSteps(Database &database, int release)
{
    const auto steps = TRY(SchemaStore(database).steps());
    QStringList checksums;
    for (const RecordedStep &step : steps) {
        if (step.release > release || (!step.done && step.phase != phaseName(MigrationPhase::Backfill)))
            return schemaIsChanging();
        if (step.done)
            checksums.append(step.checksum);
    }
    return checksums;
}

/// A backfill only changes rows, so a snapshot is whole even if one ends meanwhile.
Result<qint64> countTableChanges(Database &database)
{
    const auto steps = TRY(SchemaStore(database).steps());
    return std::ranges::count_if(steps, [](const RecordedStep &step) { return step.phase != phaseName(MigrationPhase::Backfill); });
}

Result<BackupHeader> backupHeaderOf(Database &database)
{
    BackupHeader header;
    header.schema = TRY(SchemaStore(database).state());
    header.keyCheck = TRY(SchemaStore(database).keyCheck());
    header.steps = TRY(completedSchemaSteps(database, header.schema.expanded));
    TRY(requireKnownSchema(header, u"the database"_s));
    const QStringList names = TRY(readTableNames(database));
    if (!names.contains("database_move"_L1))
        return fail(ErrorCode::PreconditionFailed, u"the database schema is too old for this command; use the database's own tools"_s);
    header.tables = TRY(readMigratedTables(database));
    header.counters = TRY(readSerialCounters(database));
    for (const TableSchema &table : header.tables) {
        qint64 &lastId = header.counters[table.name];
        if (table.hasSerial) // MySQL 8 caches the counters that it reports
            TRY(database.forEach(u"SELECT COALESCE(MAX(id), 0) FROM "_s + table.name, {},
                                 [&](const Row &row) { lastId = std::max(lastId, row.integer(0)); }));
    }
    return header;
}

Result<void> backUpTable(TableRows rows, BackupWriter &file, const TableCopy::Progress &progress)
{
    for (;;) {
        const auto page = TRY(rows.nextPage());
        TRY(file.writePage(page));
        if (page.empty())
            return {};
        TRY(progress(std::ssize(page)));
    }
}

} // namespace

Result<void> requireKnownSchema(const BackupHeader &header, const QString &subject)
{
    const auto steps = TRY(readMigrations(MigrationOptions().folder));
    const auto isKnown = [&](const QString &checksum) { return std::ranges::count(steps, checksum, &MigrationStep::checksum) > 0; };
    if (header.schema.expanded <= schemaRelease && std::ranges::all_of(header.steps, isKnown))
        return {};
    return fail(ErrorCode::PreconditionFailed,
                u"%1 has a newer schema (release %2) than this program; use the version that wrote it, or a later one"_s.arg(
                    subject, QString::number(header.schema.expanded)));
}

Result<void> writeBackup(Database &database, const QString &path, const TableCopy::Progress &progress)
{
    NewBackupFile file(path);
    TRY(file.open());
    TRY(streamBackup(database, std::bind_front(&NewBackupFile::write, &file), progress));
    return file.commit();
}

Result<void> streamBackup(Database &database, const BackupSink &sink, const TableCopy::Progress &progress)
{
    BackupWriter file(sink);
    qint64 changesBefore = 0;
    TRY(inSnapshot(database, [&]() -> Result<void> {
        const BackupHeader header = TRY(backupHeaderOf(database));
        changesBefore = TRY(countTableChanges(database));
        TRY(file.begin(header));
        for (const TableSchema &table : header.tables)
            TRY(backUpTable(TableRows(database, table), file, progress));
        return {};
    }));
    const qint64 changesAfter = TRY(countTableChanges(database)); // MySQL's catalogue is not part of a snapshot
    return changesAfter == changesBefore ? Result<void>() : schemaIsChanging();
}

} // namespace mdash
