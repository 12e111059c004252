#pragma once

#include "features/move/tablecatalogue.h"

#include <array>
#include <span>

namespace mdash {

/// A value for each column of a TableShape, the same from every database.
using TableRow = SqlValues;
/// A value for each column of its primary key.
using RowKey = SqlValues;

/// Of rows in any order, since databases sort texts differently: the sum of their SHA-256, cut to 128 bits.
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

/// One table of one database. Both outlive it.
class TableRows
{
public:
    static constexpr std::size_t mostKeys = 64;

    TableRows(Database &database, const TableShape &table) : m_database(database), m_table(table) {}

    /// The rows after those of the call before, about 2 MB of them; none at the end.
    [[nodiscard]] Result<std::vector<TableRow>> nextPage();
    /// Those that exist, of 1 to mostKeys.
    [[nodiscard]] Result<std::vector<TableRow>> find(std::span<const RowKey> keys);
    /// 1 to mostKeys.
    Result<void> remove(std::span<const RowKey> keys);
    /// With their ids.
    Result<void> insert(std::span<const TableRow> rows);

private:
    struct Condition
    {
        QString sql;
        SqlValues values;
    };
    [[nodiscard]] Condition among(std::span<const RowKey> keys) const;
    [[nodiscard]] Condition afterLast() const;
    [[nodiscard]] Result<std::vector<TableRow>> select(const Condition &where);

    Database &m_database;
    const TableShape &m_table;
    RowKey m_last; // of the page before
    std::size_t m_pageRows = 8;
};

/// A text of a CHAR column without the spaces that PostgreSQL adds and MySQL drops.
[[nodiscard]] SqlValue unpadded(std::string_view text);

} // namespace mdash
