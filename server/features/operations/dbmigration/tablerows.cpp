#include "features/operations/dbmigration/tablerows.h"

#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/storage/dialect.h"

#include <QtEndian>

#include <bit>
#include <charconv>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t pageBytes = 2u << 20, maxPageRows = 4096;
constexpr std::size_t insertBytes = 1u << 20, maxInsertRows = 128; // below every max_allowed_packet and parameter limit

/// The raw bytes of @p value. Valid for the lifetime of the value.
QByteArrayView bytesOf(const SqlValue &value)
{
    const auto view = [](const auto *number) { return QByteArrayView(reinterpret_cast<const char *>(number), sizeof *number); };
    if (const auto *text = std::get_if<SqlValue::Utf8>(&value.content()))
        return text->bytes;
    if (const auto *bytes = std::get_if<QByteArray>(&value.content()))
        return *bytes;
    if (const auto *integer = std::get_if<qint64>(&value.content()))
        return view(integer);
    const auto *real = std::get_if<double>(&value.content());
    return real ? view(real) : QByteArrayView();
}

std::size_t sizeOf(std::span<const TableRow> rows)
{
    std::size_t size = 0;
    for (const TableRow &row : rows) {
        for (const SqlValue &value : row)
            size += static_cast<std::size_t>(bytesOf(value).size());
    }
    return size;
}

/// Appends an element to the text of a PostgreSQL array.
void appendToArray(std::string &array, const SqlValue &value)
{
    const auto appendNumber = [&](auto number) {
        std::array<char, 32> digits{};
        array.append(digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr);
    };
    array += array.empty() ? '{' : ',';
    if (const auto *integer = std::get_if<qint64>(&value.content())) {
        appendNumber(*integer);
    } else if (const auto *real = std::get_if<double>(&value.content())) {
        appendNumber(*real);
    } else if (const auto *bytes = std::get_if<QByteArray>(&value.content())) {
        array.append(R"(\\x)").append(bytes->toHex().constData());
    } else if (const auto *text = std::get_if<SqlValue::Utf8>(&value.content())) {
        array += '"';
        for (const char c : text->bytes) {
            if (c == '"' || c == '\\')
                array += '\\';
            array += c;
        }
        array += '"';
    } else {
        array += "NULL";
    }
}

QString arrayParameter(TableColumn::Type type)
{
    switch (type) {
    case TableColumn::Type::Integer: return u"?::bigint[]"_s;
    case TableColumn::Type::Real: return u"?::float8[]"_s;
    case TableColumn::Type::Bytes: return u"?::bytea[]"_s;
    case TableColumn::Type::PaddedText:
    case TableColumn::Type::Text: break;
    }
    return u"?::text[]"_s;
}

/// One array for each column costs PostgreSQL hardly more than COPY.
Result<void> insertArrays(Database &database, const TableSchema &table, std::span<const TableRow> rows)
{
    QStringList parameters;
    SqlValues arrays;
    for (const TableColumn &column : table.columns) {
        std::string array;
        for (const TableRow &row : rows)
            appendToArray(array, row[arrays.size()]);
        arrays.push_back(SqlValue::text(array + '}'));
        parameters.append(u"unnest(%1)"_s.arg(arrayParameter(column.type)));
    }
    TRY(database.execute(u"INSERT INTO %1 (%2) OVERRIDING SYSTEM VALUE SELECT %3"_s.arg(table.name, table.columnNames().join(", "_L1),
                                                                                        parameters.join(", "_L1)),
                         arrays));
    return {};
}

QString selectWhere(const TableSchema &table)
{
    return u"SELECT %1 FROM %2 WHERE "_s.arg(table.columnNames().join(", "_L1), table.name);
}

} // namespace

SqlValue tableValueIn(const Row &row, int column, TableColumn::Type type)
{
    if (row.isNull(column))
        return std::nullopt;
    switch (type) {
    case TableColumn::Type::Integer: return row.integer(column);
    case TableColumn::Type::Real: return row.real(column);
    case TableColumn::Type::Bytes: return row.bytes(column);
    case TableColumn::Type::PaddedText: return unpadded(row.utf8(column));
    case TableColumn::Type::Text: break;
    }
    return SqlValue::text(row.utf8(column));
}

SqlValue unpadded(std::string_view text)
{
    return SqlValue::text(text.substr(0, text.find_last_not_of(' ') + 1));
}

void RowChecksum::add(std::span<const TableRow> rows)
{
    std::string whole;
    for (const TableRow &row : rows) {
        whole.clear();
        for (const SqlValue &value : row) {
            const QByteArrayView bytes = bytesOf(value);
            whole += static_cast<char>(value.content().index());
            whole.append(std::to_string(bytes.size())).append(":").append(bytes.begin(), bytes.end());
        }
        const QByteArray hash = sha256(whole);
        m_sum[0] += qFromBigEndian<quint64>(hash.constData());
        m_sum[1] += qFromBigEndian<quint64>(hash.constData() + sizeof(quint64));
        ++m_rows;
    }
}

QString RowChecksum::text() const
{
    return u"%1%2"_s.arg(m_sum[0], 16, 16, QChar(u'0')).arg(m_sum[1], 16, 16, QChar(u'0'));
}

/// Pads the list to 1, 8 or 64 keys by repeating the last one, so that few distinct statements are prepared.
TableRows::Condition TableRows::among(std::span<const RowKey> keys, const QString &separator) const
{
    const std::size_t count = keys.size() == 1 ? 1 : keys.size() <= 8 ? 8 : maxKeys;
    const QString one = u"(%1 = ?)"_s.arg(m_table.keyNames().join(" = ? AND "_L1));
    Condition condition{QStringList(static_cast<qsizetype>(count), one).join(separator), {}};
    for (std::size_t i = 0; i < count; ++i)
        std::ranges::copy(keys[std::min(i, keys.size() - 1)], std::back_inserter(condition.values));
    return condition;
}

/// MySQL uses no index for a row comparison. The other databases use none for its expanded form.
TableRows::Condition TableRows::afterLast() const
{
    const QStringList key = m_table.keyNames();
    if (m_last.empty())
        return {u"1 = 1"_s, {}};
    if (m_database.dialect().kind() != DatabaseKind::Mysql)
        return {u"(%1) > (%2)"_s.arg(key.join(", "_L1), QStringList(key.size(), u"?"_s).join(", "_L1)), m_last};
    QStringList cases;
    SqlValues values;
    for (qsizetype length = 1; length <= key.size(); ++length) {
        cases.append(u"(%1 > ?)"_s.arg(key.first(length).join(" = ? AND "_L1)));
        values.insert(values.end(), m_last.begin(), m_last.begin() + length);
    }
    return {cases.join(" OR "_L1), values};
}

Result<std::vector<TableRow>> TableRows::select(const Condition &where)
{
    return m_database.select(selectWhere(m_table) + where.sql, where.values, [this](const Row &row) {
        TableRow values;
        values.reserve(m_table.columns.size());
        for (const TableColumn &column : m_table.columns)
            values.push_back(tableValueIn(row, static_cast<int>(values.size()), column.type));
        return values;
    });
}

/// Measures the rows first, because large ones can follow small ones. A power of two, so that few distinct statements are prepared.
Result<std::size_t> TableRows::rowsThatFit(const Condition &ordered)
{
    const bool isSqlite = m_database.dialect().kind() == DatabaseKind::Sqlite;
    QString size = u"0"_s;
    for (const TableColumn &column : m_table.columns) {
        if (column.type == TableColumn::Type::Text || column.type == TableColumn::Type::Bytes)
            size += (isSqlite ? u" + COALESCE(LENGTH(%1), 0)"_s : u" + COALESCE(OCTET_LENGTH(%1), 0)"_s).arg(column.name);
    }
    const QString sum =
        u"SELECT COALESCE(SUM(size), 0) FROM (SELECT %1 AS size FROM %2 WHERE %3 LIMIT "_s.arg(size, m_table.name, ordered.sql);
    std::size_t rows = std::min(8 * m_pageRows, maxPageRows);
    while (rows > 1) {
        std::size_t bytes = 0;
        TRY(m_database.forEach(sum + u"%1) AS page"_s.arg(rows), ordered.values,
                               [&](const Row &row) { bytes = static_cast<std::size_t>(row.integer(0)); }));
        if (bytes <= pageBytes)
            break;
        rows = std::bit_floor(std::max<std::size_t>(rows * pageBytes / bytes, 1));
    }
    return rows;
}

Result<std::vector<TableRow>> TableRows::nextPage()
{
    Condition page = afterLast();
    page.sql += u" ORDER BY "_s + m_table.keyNames().join(", "_L1);
    m_pageRows = TRY(rowsThatFit(page));
    page.sql += u" LIMIT %1"_s.arg(m_pageRows);
    auto rows = select(page);
    if (!rows || rows->empty())
        return rows;
    m_last.clear();
    for (const std::size_t column : m_table.key)
        m_last.push_back(rows->back()[column]);
    return rows;
}

Result<std::vector<TableRow>> TableRows::find(std::span<const RowKey> keys)
{
    // Until it has analysed a table, PostgreSQL answers OR by reading all rows that share the keys' first column, such as the organisation.
    const bool needsUnion = m_database.dialect().kind() == DatabaseKind::Postgres && m_table.key.size() > 1;
    return select(among(keys, needsUnion ? QString(" UNION "_L1 + selectWhere(m_table)) : u" OR "_s));
}

Result<void> TableRows::remove(std::span<const RowKey> keys)
{
    const Condition where = among(keys, u" OR "_s);
    TRY(m_database.execute(u"DELETE FROM %1 WHERE %2"_s.arg(m_table.name, where.sql), where.values));
    return {};
}

Result<void> TableRows::insert(std::span<const TableRow> rows)
{
    if (m_database.dialect().kind() == DatabaseKind::Postgres && !rows.empty())
        return insertArrays(m_database, m_table, rows);
    while (!rows.empty()) {
        std::size_t count = std::bit_floor(std::min(rows.size(), maxInsertRows));
        while (count > 1 && sizeOf(rows.first(count)) > insertBytes)
            count /= 2;
        const QString sql = m_database.dialect().insert(m_table.name, m_table.columnNames(), static_cast<qsizetype>(count));
        SqlValues values;
        for (const TableRow &row : rows.first(count))
            values.insert(values.end(), row.begin(), row.end());
        TRY(m_database.execute(sql, values));
        rows = rows.subspan(count);
    }
    return {};
}

} // namespace mdash
