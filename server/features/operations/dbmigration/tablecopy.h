#pragma once

#include "features/operations/dbmigration/changelog.h"
#include "features/operations/dbmigration/dbmigrationstore.h"
#include "platform/storage/idletimeout.h"

namespace mdash {

/// Runs @p work on a consistent snapshot of the database, without blocking writers.
Result<void> inSnapshot(Database &database, const std::function<Result<void>()> &work,
                        std::chrono::seconds idleTimeout = slowTransactionTimeout);

/// Makes the target's tables equal to what a connection to the source sees. That view must not change meanwhile: use a snapshot or a locked
/// database. Errors name the table. Writes nothing once another migration has claimed the target.
class TableCopy
{
public:
    /// Called with the number of rows in each completed batch. An error aborts the work.
    using Progress = std::function<Result<void>(qint64 rows)>;

    TableCopy(Database &target, std::vector<TableSchema> tables, StoredDbMigration importing)
        : m_target(target), m_tables(std::move(tables)), m_importing(std::move(importing))
    {}

    [[nodiscard]] const std::vector<TableSchema> &tables() const { return m_tables; }
    /// The target tables must be empty.
    Result<void> copyAll(Database &source, const Progress &progress);
    /// Copies in one transaction, which ends with @p last. Each row is read back and compared. Returns the number of rows.
    Result<qint64> copyChanged(
        Database &source, const ChangedRows &changed, const Progress &progress,
        const std::function<Result<void>()> &last = [] { return Result<void>(); });
    /// Reads both databases completely. Fails unless their checksums match.
    Result<std::vector<MigratedTable>> compare(Database &source, const Progress &progress);

    // For a source other than a database:
    using NextPage = std::function<Result<std::vector<TableRow>>()>;
    /// Inserts pages until one is empty.
    Result<void> fillTable(const TableSchema &table, const NextPage &nextPage, const Progress &progress);
    /// Reads the table back. Fails unless it has the checksum @p expected.
    Result<void> verifyTable(const TableSchema &table, const RowChecksum &expected);

private:
    Result<void> write(const std::function<Result<void>()> &work);
    Result<void> copyRows(Database &source, const TableSchema &table, std::span<const RowKey> keys);
    Result<void> copyCounters(Database &source);
    Result<MigratedTable> compareTable(Database &source, const TableSchema &table, const Progress &progress);
    [[nodiscard]] Error failedAt(const TableSchema &table, const Error &failure) const;

    Database &m_target;
    const std::vector<TableSchema> m_tables;
    const StoredDbMigration m_importing;
    SerialCounters m_counters; // as last set
};

} // namespace mdash
