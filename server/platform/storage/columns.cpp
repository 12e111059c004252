#include "platform/storage/columns.h"

#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString selectListOf(std::span<const SelectedColumn> columns, QStringView table)
{
    QString list;
    for (const SelectedColumn &column : columns) {
        if (!list.isEmpty())
            list += ", "_L1;
        if (!table.isEmpty())
            list.append(table).append(u'.');
        list += QLatin1StringView(column.sql.data(), std::ssize(column.sql));
    }
    return list;
}

ColumnValues ColumnValues::with(const ColumnValues &more) const
{
    ColumnValues all = *this;
    all.m_entries.insert(all.m_entries.end(), more.m_entries.begin(), more.m_entries.end());
    return all;
}

QString ColumnValues::insertInto(const QString &table, qsizetype rows) const
{
    QString columns, expressions;
    for (const Entry &entry : m_entries) {
        const QLatin1StringView separator = columns.isEmpty() ? ""_L1 : ", "_L1;
        columns.append(separator).append(QLatin1StringView(entry.name));
        expressions.append(separator).append(QLatin1StringView(entry.sql));
    }
    return u"INSERT INTO %1 (%2) VALUES %3"_s.arg(table, columns, QStringList(rows, u'(' + expressions + u')').join(", "_L1));
}

QString ColumnValues::upsertInto(const Dialect &dialect, const QString &table, OnConflict onConflict, qsizetype rows) const
{
    const QStringList all = names(), keys = all.first(onConflict.keyColumns), others = all.sliced(onConflict.keyColumns);
    return onConflict.updatesExisting ? dialect.upsert(table, keys, others, rows) : dialect.insertIfAbsent(table, keys, others, rows);
}

QString ColumnValues::update(const QString &table, const QString &condition) const
{
    QString assignments;
    for (const Entry &entry : m_entries) {
        if (!assignments.isEmpty())
            assignments += ", "_L1;
        assignments.append(QLatin1StringView(entry.name)).append(" = "_L1).append(QLatin1StringView(entry.sql));
    }
    return u"UPDATE %1 SET %2 WHERE %3"_s.arg(table, assignments, condition);
}

QStringList ColumnValues::names() const
{
    QStringList columns;
    for (const Entry &entry : m_entries)
        columns.append(QLatin1StringView(entry.name));
    return columns;
}

SqlValues ColumnValues::values(const SqlValues &ofCondition) const
{
    SqlValues parameters;
    parameters.reserve(m_entries.size() + ofCondition.size());
    for (const Entry &entry : m_entries) {
        if (entry.value)
            parameters.push_back(*entry.value);
    }
    parameters.insert(parameters.end(), ofCondition.begin(), ofCondition.end());
    return parameters;
}

} // namespace mdash
