#pragma once

#include "base/try.h"
#include "platform/storage/columns.h"
#include "platform/storage/database.h"
#include "platform/storage/dialect.h"

#include <bit>

// Statements for many rows. They come in few sizes, because each size is a prepared statement of its own.

namespace mdash {

constexpr std::size_t maxBatchRows = 512;

/// Writes @p rows in few statements. @p statement returns the SQL for a given number of rows. In a transaction, the writes are deferred.
template<class Statement>
Result<void> writeRows(Database &database, std::span<const SqlValues> rows, Statement statement)
{
    constexpr qsizetype enoughBytes = 4 << 20; // well below MariaDB's max_allowed_packet
    constexpr std::size_t sizeStep = 32;
    while (!rows.empty()) {
        std::size_t count = 0;
        for (qsizetype bytes = 0; count < std::min(maxBatchRows, rows.size()) && bytes < enoughBytes; ++count) {
            for (const SqlValue &value : rows[count]) {
                const auto *text = std::get_if<SqlValue::Utf8>(&value.content());
                const auto *binary = std::get_if<QByteArray>(&value.content());
                bytes += text ? text->bytes.size() : binary ? binary->size() : 0;
            }
        }
        if (count > sizeStep)
            count -= count % sizeStep;
        SqlValues values;
        for (const SqlValues &row : rows.first(count))
            values.insert(values.end(), row.begin(), row.end());
        TRY(database.defer(statement(database.dialect(), static_cast<qsizetype>(count)), std::move(values)));
        rows = rows.subspan(count);
    }
    return {};
}

[[nodiscard]] inline std::vector<SqlValues> valuesOfRows(const std::vector<ColumnValues> &rows)
{
    std::vector<SqlValues> values;
    values.reserve(rows.size());
    for (const ColumnValues &row : rows)
        values.push_back(row.values());
    return values;
}

/// For @p rows that all have the same columns.
inline Result<void> writeRows(Database &database, const QString &table, OnConflict onConflict, const std::vector<ColumnValues> &rows)
{
    return writeRows(database, valuesOfRows(rows),
                     [&](const Dialect &dialect, qsizetype count) { return rows.front().upsertInto(dialect, table, onConflict, count); });
}

/// As above, but an existing row is an error, and columns may be expressions.
inline Result<void> insertRows(Database &database, const QString &table, const std::vector<ColumnValues> &rows)
{
    return writeRows(database, valuesOfRows(rows), [&](const Dialect &, qsizetype count) { return rows.front().insertInto(table, count); });
}

/// Lets @p insert, an INSERT with VALUES, set a `{serial}` column.
[[nodiscard]] inline QString withOwnIds(QString insert)
{
    return insert.insert(insert.indexOf(QLatin1StringView(" VALUES ")), QLatin1StringView(" {ownid}"));
}

template<class Range, class Key = std::identity>
[[nodiscard]] SqlValues keysOf(const Range &range, Key key = {})
{
    SqlValues keys;
    for (const auto &each : range)
        keys.emplace_back(std::invoke(key, each));
    return keys;
}

/// Calls @p use with lists such as `(?,?)` and their values, which together cover @p keys. @p leading comes first in the values.
inline Result<void> forKeyBatches(const SqlValues &leading, std::span<const SqlValue> keys,
                                  const std::function<Result<void>(const QString &list, const SqlValues &values)> &use)
{
    while (!keys.empty()) {
        const auto batch = keys.first(std::min(maxBatchRows, keys.size()));
        const std::size_t padded = std::bit_ceil(batch.size());
        SqlValues values = leading;
        values.insert(values.end(), batch.begin(), batch.end());
        values.resize(leading.size() + padded, batch.back());
        TRY(use(QStringLiteral("(?%1)").arg(QStringLiteral(",?").repeated(static_cast<qsizetype>(padded) - 1)), values));
        keys = keys.subspan(batch.size());
    }
    return {};
}

/// Runs a SELECT for all @p keys. `%1` in @p sql is their list, which follows all other parameters.
inline Result<void> selectByKeys(Database &database, const QString &sql, const SqlValues &leading, const SqlValues &keys,
                                 const std::function<void(const Row &)> &read)
{
    return forKeyBatches(leading, keys,
                         [&](const QString &list, const SqlValues &values) { return database.forEach(sql.arg(list), values, read); });
}

/// As selectByKeys(), for a COUNT.
inline Result<qint64> countByKeys(Database &database, const QString &sql, const SqlValues &leading, const SqlValues &keys)
{
    qint64 count = 0;
    return selectByKeys(database, sql, leading, keys, [&](const Row &row) { count += row.integer(0); }).map([&] { return count; });
}

/// As selectByKeys(), for an UPDATE or DELETE. In a transaction, it is deferred.
inline Result<void> writeByKeys(Database &database, const QString &sql, const SqlValues &leading, const SqlValues &keys)
{
    return forKeyBatches(leading, keys,
                         [&](const QString &list, const SqlValues &values) { return database.defer(sql.arg(list), values); });
}

} // namespace mdash
