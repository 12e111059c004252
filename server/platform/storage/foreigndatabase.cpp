#include "platform/storage/foreigndatabase.h"

#include "base/try.h"
#include "platform/storage/connection.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QSqlError>
#include <QSqlField>
#include <QSqlQuery>
#include <QSqlRecord>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::optional<qint64>> ForeignRow::time(const char *column) const
{
    // Go's SQLite drivers write ISO 8601, or append the offset and the zone's name after a space.
    static const QRegularExpression form(uR"(^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d+)?) ?([+-]\d\d(?::?\d\d)?)?)"_s);
    if (isNull(column))
        return std::nullopt;
    const QRegularExpressionMatch parts = form.match(text(column));
    const QString offset = parts.hasCaptured(3) ? parts.captured(3) : u"Z"_s;
    const QDateTime time = QDateTime::fromString(parts.captured(1) + u'T' + parts.captured(2) + offset, Qt::ISODateWithMs);
    if (!time.isValid())
        return fail(ErrorCode::Unavailable,
                    u"the column %1 cannot be read: expected a time, got \"%2\""_s.arg(QLatin1StringView(column), text(column).left(60)));
    return time.toMSecsSinceEpoch();
}

ForeignDatabase::ForeignDatabase(DatabaseKind kind) : m_kind(kind), m_connection(u"foreign-%1"_s.arg(reinterpret_cast<quintptr>(this))) {}

ForeignDatabase::~ForeignDatabase()
{
    if (m_kind != DatabaseKind::Sqlite && QSqlDatabase::contains(m_connection))
        QSqlDatabase::database(m_connection, false).rollback(); // so that a pooler can reuse its connection to the server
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
        table = table.section(u'.', -1); // PostgreSQL's table names include the schema
    return database;
}

QString ForeignDatabase::quotedName(QString name) const
{
    const QChar quote = m_kind == DatabaseKind::Postgres ? u'"' : u'`';
    return quote + name.replace(quote, QString(2, quote)) + quote;
}

/// With libmariadb 10.11.18, Qt's MySQL driver returns an invalid QDateTime for every time of a prepared statement. So the server formats
/// them, as Qt would: uids are derived from that text.
QString ForeignDatabase::selectList(const char *table) const
{
    if (m_kind != DatabaseKind::Mysql || !has(table))
        return u"*"_s;
    const QSqlRecord record = QSqlDatabase::database(m_connection, false).record(QString::fromLatin1(table));
    QStringList columns;
    for (int i = 0; i < record.count(); ++i) {
        const QString name = quotedName(record.fieldName(i));
        const bool isTime = record.field(i).metaType().id() == QMetaType::QDateTime;
        columns.append(isTime ? u"LEFT(DATE_FORMAT("_s + name + u", '%Y-%m-%dT%T.%f'), 23) AS "_s + name : name);
    }
    return columns.isEmpty() ? u"*"_s : columns.join(u", "_s);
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
                if (query.isNull(i))
                    continue;
                const QVariant value = query.value(i);
                if (value.isNull())
                    return fail(ErrorCode::Unavailable, u"the table %1 cannot be read: the driver returns no value for its column %2"_s.arg(
                                                            QLatin1StringView(table), columns.fieldName(i)));
                row.insert(columns.fieldName(i), value);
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
    if (!m_readTables.contains(QLatin1StringView(wanted.table)))
        m_readTables.append(QLatin1StringView(wanted.table));
    QString sql = u"SELECT %1 FROM %2 WHERE 1 = 1"_s.arg(selectList(wanted.table), quotedName(QString::fromLatin1(wanted.table)));
    QVariantList values;
    for (const auto &[column, value] : wanted.equal) {
        sql += u" AND %1 = ?"_s.arg(quotedName(QString::fromLatin1(column)));
        values.append(value);
    }
    const QString key = quotedName(QString::fromLatin1(wanted.key));
    const QString order = u" ORDER BY %1 LIMIT %2"_s.arg(key).arg(wanted.pageSize);
    for (QVariantList last; has(wanted.table);) {
        const QString after = last.isEmpty() ? QString() : u" AND %1 > ?"_s.arg(key);
        const auto page = TRY(select(wanted.table, sql + after + order, values + last));
        for (const ForeignRow &row : page)
            TRY(take(row));
        if (std::ssize(page) < wanted.pageSize)
            break;
        last = {page.back().value(wanted.key)};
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

QStringList ForeignDatabase::unreadTables() const
{
    QStringList tables = m_tables;
    tables.removeIf([this](const QString &table) { return m_readTables.contains(table); });
    tables.sort();
    tables.removeDuplicates();
    return tables;
}

Result<qint64> ForeignDatabase::count(const char *table)
{
    if (!has(table))
        return 0;
    return select(table, u"SELECT COUNT(*) AS n FROM "_s + quotedName(QString::fromLatin1(table)), {})
        .map([](const std::vector<ForeignRow> &rows) { return rows.empty() ? 0 : rows.front().integer("n"); });
}

} // namespace mdash
