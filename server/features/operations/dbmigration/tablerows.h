#pragma once

#include "features/operations/dbmigration/tablecatalogue.h"

#include <array>
#include <span>

namespace mdash {

/// One value per column of a TableSchema, represented the same way for every database.
using TableRow = SqlValues;
/// One value per primary key column.
using RowKey = SqlValues;

/// An order-independent checksum, because databases sort strings differently: the sum of the rows' SHA-256, truncated to 128 bits.
class RowChecksum
{
public:
    void add(std::span<const TableRow> rows);
    [[nodiscard]] qint64 rows() const { return m_rows; }
    [[nodiscard]] QString text() const;
    friend bool operator==(const RowChecksum &, const RowChecksum &) = default;

private:
    std::array<quint64, 2> m_sum{};
    qint64 m_rows = 0;
};

/// Accesses one table of one database. Both must outlive this object.
class TableRows
{
public:
    static constexpr std::size_t maxKeys = 64;

    TableRows(Database &database, const TableSchema &table) : m_database(database), m_table(table) {}

    /// The next rows, about 2 MB of them. Empty at the end.
    [[nodiscard]] Result<std::vector<TableRow>> nextPage();
    /// Returns the rows that exist. Takes 1 to maxKeys keys.
    [[nodiscard]] Result<std::vector<TableRow>> find(std::span<const RowKey> keys);
    /// Takes 1 to maxKeys keys.
    Result<void> remove(std::span<const RowKey> keys);
    /// Keeps the rows' ids.
    Result<void> insert(std::span<const TableRow> rows);

private:
    struct Condition
    {
        QString sql;
        SqlValues values;
    };
    [[nodiscard]] Condition among(std::span<const RowKey> keys, const QString &separator) const;
    [[nodiscard]] Condition afterLast() const;
    [[nodiscard]] Result<std::size_t> rowsThatFit(const Condition &ordered);
    [[nodiscard]] Result<std::vector<TableRow>> select(const Condition &where);

    Database &m_database;
    const TableSchema &m_table;
    RowKey m_last; // last key of the previous page
    std::size_t m_pageRows = 8;
};

[[nodiscard]] SqlValue tableValueIn(const Row &row, int column, TableColumn::Type type);
/// The value of a CHAR column without trailing spaces, which PostgreSQL adds and MySQL drops.
[[nodiscard]] SqlValue unpadded(std::string_view text);

} // namespace mdash
