#pragma once

#include "features/operations/dbmigration/tablerows.h"
#include "platform/storage/tabledeclaration.h"

#include <span>

namespace mdash {

/// Keeps one table of the local copy equal to the source's. The source hashes each row, and the copy stores that hash with the row. Sums of
/// the hashes, first of the table and then of ranges, show what differs. This needs no triggers, and also notices lost commits.
class TableSync
{
public:
    /// Copies the columns that both schemas have.
    TableSync(const TableDeclaration &table, const TableSchema &source, const TableSchema &copy, const Dialect &sourceDialect);

    /// Adds the column for the hashes, and removes the rows that the migrations inserted.
    static Result<void> prepare(Database &copy, const TableDeclaration &table);

    [[nodiscard]] const TableDeclaration &table() const { return m_table; }
    /// Selects @p tag and the fields of Total.
    [[nodiscard]] QString totalSql(std::size_t tag) const;
    struct Total
    {
        qint64 rows = -1, sum = 0;
        friend bool operator==(const Total &, const Total &) = default;
    };
    struct Step
    {
        Database &source, &copy; // in a snapshot and a transaction; discard this object unless that commits
        const std::function<bool()> &isCancelled;
    };
    Result<void> update(const Step &step, Total total);

private:
    Result<std::vector<qint64>> changedRanges(Database &source);
    Result<void> compare(const Step &step, std::span<const qint64> ranges);
    Result<void> copyRows(const Step &step, std::span<const RowKey> keys);

    const TableDeclaration &m_table;
    TableSchema m_selected; // its last column is the hash
    QString m_hashes; // a derived table with the hash and the key of each row
    QString m_replace;
    Total m_total;
    std::vector<qint64> m_rangeSums; // empty if unknown
};

} // namespace mdash
