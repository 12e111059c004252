#include "platform/storage/foreigndatabase.h"

#include "platform/storage/connection.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QSqlRecord>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

ForeignDatabase::ForeignDatabase(DatabaseKind kind) : m_kind(kind), m_connection(u"foreign-%1"_s.arg(reinterpret_cast<quintptr>(this))) {}

ForeignDatabase::~ForeignDatabase()
{
    QSqlDatabase::removeDatabase(m_connection);
}

Result<std::unique_ptr<ForeignDatabase>> ForeignDatabase::open(const DatabaseOptions &options)
{
    std::unique_ptr<ForeignDatabase> database(new ForeignDatabase(options.kind));
    const auto connection = openReadOnlyConnection(options, database->m_connection);
    if (!connection)
        return fail(ErrorCode::Unavailable, connection.error().sentence);
    database->m_tables = connection->tables();
    for (QString &table : database->m_tables)
        table = table.section(u'.', -1); // PostgreSQL's come with their schema
    return database;
}

QString ForeignDatabase::quotedName(const char *name) const
{
    return (m_kind == DatabaseKind::Postgres ? u"\"%1\""_s : u"`%1`"_s).arg(QLatin1StringView(name));
}

Result<std::vector<ForeignRow>> ForeignDatabase::select(const char *table, const QString &sql, const QVariantList &values)
{
    QSqlQuery query(QSqlDatabase::database(m_connection, false));
    query.setForwardOnly(true);
    const bool isPrepared = query.prepare(sql);
    for (const QVariant &value : values)
        query.addBindValue(value);
    std::vector<ForeignRow> rows;
    if (isPrepared && query.exec()) {
        const QSqlRecord columns = query.record();
        while (query.next()) {
            QVariantHash row;
            for (int i = 0; i < columns.count(); ++i) {
                if (!query.isNull(i))
                    row.insert(columns.fieldName(i), query.value(i));
            }
            rows.emplace_back(std::move(row));
        }
    }
    if (query.lastError().isValid())
        return fail(ErrorCode::Unavailable,
                    u"the table %1 cannot be read: %2"_s.arg(QLatin1StringView(table), driverText(query.lastError())));
    return rows;
}

Result<void> ForeignDatabase::forEach(const ForeignRows &wanted, const std::function<Result<void>(const ForeignRow &)> &take)
{
    QString sql = u"SELECT * FROM %1 WHERE 1 = 1"_s.arg(quotedName(wanted.table));
    QVariantList values;
    for (const auto &[column, value] : wanted.equal) {
        sql += u" AND %1 = ?"_s.arg(quotedName(column));
        values.append(value);
    }
    const QString order = u" ORDER BY %1 LIMIT %2"_s.arg(quotedName(wanted.key)).arg(wanted.pageSize);
    for (QVariantList last; has(wanted.table);) {
        const QString after = last.isEmpty() ? QString() : u" AND %1 > ?"_s.arg(quotedName(wanted.key));
        const auto page = select(wanted.table, sql + after + order, values + last);
        if (!page)
            return tl::unexpected(page.error());
        for (const ForeignRow &row : *page) {
            if (auto taken = take(row); !taken)
                return taken;
        }
        if (std::ssize(*page) < wanted.pageSize)
            break;
        last = {page->back().value(wanted.key)};
    }
    return {};
}

Result<std::vector<ForeignRow>> ForeignDatabase::all(const ForeignRows &wanted)
{
    std::vector<ForeignRow> rows;
    const auto keep = [&](const ForeignRow &row) {
        rows.push_back(row);
        return Result<void>();
    };
    return forEach(wanted, keep).map([&] { return std::move(rows); });
}

Result<qint64> ForeignDatabase::count(const char *table)
{
    if (!has(table))
        return 0;
    return select(table, u"SELECT COUNT(*) AS n FROM "_s + quotedName(table), {}).map([](const std::vector<ForeignRow> &rows) {
        return rows.empty() ? 0 : rows.front().integer("n");
    });
}

} // namespace mdash
