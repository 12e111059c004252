#include "platform/storage/drivers/mysqlstatement.h"

#include "base/usertext.h"

#include <netinet/in.h>
#include <netinet/tcp.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct ToMysqlParameter
{
    static MYSQL_BIND of(enum_field_types type, const void *data, qsizetype size = 0)
    {
        MYSQL_BIND bind{};
        bind.buffer_type = type;
        bind.buffer = const_cast<void *>(data);
        bind.buffer_length = static_cast<unsigned long>(size);
        return bind;
    }
    MYSQL_BIND operator()(std::monostate) { return of(MYSQL_TYPE_NULL, nullptr); }
    MYSQL_BIND operator()(const qint64 &number) { return of(MYSQL_TYPE_LONGLONG, &number); }
    MYSQL_BIND operator()(const double &number) { return of(MYSQL_TYPE_DOUBLE, &number); }
    MYSQL_BIND operator()(const QString &text) { return (*this)(held.emplace_back(SqlValue::Utf8{text.toUtf8()})); }
    MYSQL_BIND operator()(const SqlValue::Utf8 &text) { return of(MYSQL_TYPE_STRING, text.bytes.constData(), text.bytes.size()); }
    MYSQL_BIND operator()(const QByteArray &bytes) { return of(MYSQL_TYPE_BLOB, bytes.constData(), bytes.size()); }

    std::vector<SqlValue::Utf8> held;
};

/// While enabled, the library does not wait for responses, and the kernel coalesces the output into few packets.
void setMysqlPipeline(MYSQL *connection, bool isOn)
{
    const my_bool skipsResponses = isOn;
    const int isCorked = isOn;
    mysql_optionsv(connection, MARIADB_OPT_SKIP_READ_RESPONSE, &skipsResponses);
    setsockopt(mysql_get_socket(connection), IPPROTO_TCP, TCP_CORK, &isCorked, sizeof isCorked);
}

} // namespace

bool MysqlStatement::failed()
{
    m_error = m_statement ? QSqlError(u"MySQL"_s, QString::fromUtf8(mysql_stmt_error(m_statement)), QSqlError::StatementError,
                                      QString::number(mysql_stmt_errno(m_statement)))
                          : QSqlError({}, userText("database.connectionClosed", u"the connection is closed"_s), QSqlError::ConnectionError,
                                      u"2006"_s);
    return false;
}

bool MysqlStatement::prepare(const QString &sql)
{
    const std::string text = sql.toStdString();
    return (m_statement && mysql_stmt_prepare(m_statement, text.data(), text.size()) == 0) || failed();
}

bool MysqlStatement::query(const SqlValues &values)
{
    ToMysqlParameter toParameter;
    std::vector<MYSQL_BIND> parameters;
    qint64 size = 16 << 10; // generous allowance for protocol overhead
    for (const SqlValue &value : values)
        size += static_cast<qint64>(parameters.emplace_back(std::visit(toParameter, value.content())).buffer_length);
    m_error = {};
    if (size > m_maxPacketSize)
        m_error =
            QSqlError({}, userText("database.exceedsMaxPacket", u"larger than max_allowed_packet"_s), QSqlError::StatementError, u"1153"_s);
    else if (parameters.size() != mysql_stmt_param_count(m_statement))
        m_error = QSqlError({}, u"the statement does not have %1 parameters"_s.arg(parameters.size()), QSqlError::StatementError);
    else if (mysql_stmt_bind_param(m_statement, parameters.data()) != 0 || mysql_stmt_execute(m_statement) != 0)
        return failed();
    return !m_error.isValid();
}

bool MysqlStatement::storeRows()
{
    m_columns.assign(mysql_stmt_field_count(m_statement), {});
    std::vector<MYSQL_BIND> places(m_columns.size());
    for (std::size_t i = 0; i < places.size(); ++i) {
        Column &column = m_columns[i];
        const enum_field_types type = mariadb_stmt_fetch_fields(m_statement)[i].type;
        if (type == MYSQL_TYPE_LONGLONG || type == MYSQL_TYPE_LONG || type == MYSQL_TYPE_SHORT || type == MYSQL_TYPE_TINY) {
            column.type = MYSQL_TYPE_LONGLONG;
            places[i].buffer = &column.whole;
        } else if (type == MYSQL_TYPE_DOUBLE) {
            column.type = type;
            places[i].buffer = &column.real;
        }
        places[i].buffer_type = column.type;
        places[i].length = &column.length;
        places[i].is_null = &column.isNull;
    }
    return places.empty() || (mysql_stmt_store_result(m_statement) == 0 && mysql_stmt_bind_result(m_statement, places.data()) == 0) ||
           failed();
}

bool MysqlStatement::send(const SqlValues &values, Place place)
{
    if (place.isFirst)
        setMysqlPipeline(m_connection, true);
    const bool isSent = query(values);
    if (place.isLast || !isSent)
        setMysqlPipeline(m_connection, false);
    return isSent;
}

bool MysqlStatement::receive(Place)
{
    return m_connection->methods->db_read_execute_response(m_statement) == 0 ? storeRows() : failed();
}

bool MysqlStatement::next()
{
    if (m_columns.empty())
        return false;
    const int result = m_statement ? mysql_stmt_fetch(m_statement) : 1;
    return result == 1 ? failed() : result != MYSQL_NO_DATA;
}

void MysqlStatement::finish()
{
    if (m_statement && !m_columns.empty())
        mysql_stmt_free_result(m_statement);
    m_columns.clear();
}

void MysqlStatement::close()
{
    if (m_statement)
        mysql_stmt_close(std::exchange(m_statement, nullptr));
}

std::string MysqlStatement::utf8(int column) const
{
    const Column &cell = m_columns.at(static_cast<std::size_t>(column));
    if (cell.isNull || !m_statement)
        return {};
    if (cell.type != MYSQL_TYPE_STRING)
        return cell.type == MYSQL_TYPE_DOUBLE ? QVariant(cell.real).toString().toStdString() : std::to_string(cell.whole);
    std::string text(cell.length, '\0');
    MYSQL_BIND place = ToMysqlParameter::of(MYSQL_TYPE_STRING, text.data(), std::ssize(text));
    mysql_stmt_fetch_column(m_statement, &place, static_cast<unsigned>(column), 0);
    return text;
}

qint64 MysqlStatement::integer(int column) const
{
    const Column &cell = m_columns.at(static_cast<std::size_t>(column));
    return cell.type == MYSQL_TYPE_LONGLONG && !cell.isNull ? cell.whole : qRound64(real(column));
}

double MysqlStatement::real(int column) const
{
    const Column &cell = m_columns.at(static_cast<std::size_t>(column));
    return cell.type == MYSQL_TYPE_DOUBLE && !cell.isNull ? cell.real : bytes(column).toDouble();
}

} // namespace mdash
