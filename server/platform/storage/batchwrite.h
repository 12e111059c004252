#pragma once

#include "base/try.h"
#include "platform/storage/columns.h"
#include "platform/storage/database.h"
#include "platform/storage/dialect.h"

namespace mdash {

/// Writes @p rows in batches of 100, or fewer if they are large. @p statement returns the SQL for a given number of rows.
template<class Statement>
Result<void> writeRows(Database &database, const std::vector<SqlValues> &rows, Statement statement)
{
    constexpr std::size_t limit = 100;
    constexpr qsizetype enoughBytes = 4 << 20; // well below MariaDB's max_allowed_packet
    for (std::size_t first = 0, count = 0; first < rows.size(); first += count) {
        SqlValues values;
        qsizetype bytes = 0;
        for (count = 0; count < limit && first + count < rows.size() && bytes < enoughBytes; ++count) {
            for (const SqlValue &value : rows[first + count]) {
                const auto *text = std::get_if<SqlValue::Utf8>(&values.emplace_back(value).content());
                bytes += text ? text->bytes.size() : 0;
            }
        }
        TRY(database.execute(statement(database.dialect(), static_cast<qsizetype>(count)), values));
    }
    return {};
}

/// As above, for @p rows that all have the same columns.
inline Result<void> writeRows(Database &database, const QString &table, OnConflict onConflict, const std::vector<ColumnValues> &rows)
{
    std::vector<SqlValues> values;
    values.reserve(rows.size());
    for (const ColumnValues &row : rows)
        values.push_back(row.values());
    return writeRows(database, values,
                     [&](const Dialect &dialect, qsizetype count) { return rows.front().upsertInto(dialect, table, onConflict, count); });
}

} // namespace mdash
