#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Builds a WHERE clause and its parameters from optional conditions.
struct SqlConditions
{
    QString sql;
    SqlValues values;

    SqlConditions(const QString &first, SqlValues bound) : sql(QStringLiteral(" WHERE ") + first), values(std::move(bound)) {}

    void add(const QString &condition, const SqlValues &bound)
    {
        sql += QStringLiteral(" AND (%1)").arg(condition);
        values.insert(values.end(), bound.begin(), bound.end());
    }
    /// Requires @p column to equal one of @p choices.
    void addAnyOf(const QString &column, const SqlValues &choices) { add(anyOf(column, choices), choices); }
    [[nodiscard]] static QString anyOf(const QString &column, const SqlValues &choices)
    {
        const QString marks = QStringList(std::ssize(choices), QStringLiteral("?")).join(u',');
        return choices.empty() ? QStringLiteral("1 = 0") : QStringLiteral("%1 IN (%2)").arg(column, marks);
    }
    /// The parameters, followed by those for `LIMIT ? OFFSET ?`.
    [[nodiscard]] SqlValues paged(qint64 limit, qint64 offset) const
    {
        SqlValues all = values;
        all.emplace_back(limit);
        all.emplace_back(offset);
        return all;
    }
    [[nodiscard]] Result<qint64> count(Database &database, const QString &table) const
    {
        qint64 total = 0;
        const auto read = [&](const Row &row) { total = row.integer(0); };
        return database.forEach(QStringLiteral("SELECT COUNT(*) FROM ") + table + sql, values, read).map([&] { return total; });
    }
};

} // namespace mdash
