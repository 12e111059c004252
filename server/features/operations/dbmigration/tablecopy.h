#pragma once

#include "features/move/changelog.h"
#include "features/move/movestore.h"

namespace mdash {

/// Makes the tables of the new database equal to what a connection to the old one sees, which has to stand still meanwhile: a snapshot,
/// or a locked database. Failures name the table. Writes nothing once another move has taken the new database.
class TableCopy
{
public:
    /// Is told each number of rows that is done; its failure ends the work.
    using Progress = std::function<Result<void>(qint64 rows)>;

    TableCopy(Database &target, std::vector<TableShape> tables, StoredMove arriving)
        : m_target(target), m_tables(std::move(tables)), m_arriving(std::move(arriving))
    {}

    [[nodiscard]] const std::vector<TableShape> &tables() const { return m_tables; }
    /// Into empty tables.
    Result<void> copyAll(Database &source, const Progress &progress);
    /// In one transaction, which ends with @p last. Each row is read back and compared. Answers how many there were.
    Result<qint64> copyChanged(
        Database &source, const ChangedRows &changed, const Progress &progress,
        const std::function<Result<void>()> &last = [] { return Result<void>(); });
    /// Reads both sides whole; fails unless their checksums are equal.
    Result<std::vector<MovedTable>> compare(Database &source, const Progress &progress);

private:
    Result<void> write(const std::function<Result<void>()> &work);
    Result<void> copyTable(Database &source, const TableShape &table, const Progress &progress);
    Result<void> copyRows(Database &source, const TableShape &table, std::span<const RowKey> keys);
    Result<void> copyCounters(Database &source);
    Result<MovedTable> compareTable(Database &source, const TableShape &table, const Progress &progress);
    [[nodiscard]] Error failedAt(const TableShape &table, const Error &failure) const;

    Database &m_target;
    const std::vector<TableShape> m_tables;
    const StoredMove m_arriving;
    SerialCounters m_counters; // as they were set last
};

} // namespace mdash
