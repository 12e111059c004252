#pragma once

#include "platform/storage/statement.h"

#include <mysql.h>

namespace mdash {

/// A statement of the client library's own interface: Qt's driver asks the server to reset it before each run, which doubles the
/// exchanges. The whole result is held until finish().
class MysqlStatement final : public Statement
{
public:
    /// @p largestPacket: bytes that the server takes at once.
    MysqlStatement(MYSQL *connection, qint64 largestPacket)
        : m_connection(connection), m_statement(mysql_stmt_init(connection)), m_largestPacket(largestPacket)
    {}
    ~MysqlStatement() override { close(); }
    bool prepare(const QString &sql) override;
    bool execute(const SqlValues &values) override { return ask(values) && storeRows(); }
    bool send(const SqlValues &values, Place place) override;
    bool receive(Place place) override;
    bool next() override;
    void finish() override;
    void close() override;
    [[nodiscard]] qint64 rowsAffected() const override { return static_cast<qint64>(mysql_stmt_affected_rows(m_statement)); }
    [[nodiscard]] qint64 lastInsertId() const override { return static_cast<qint64>(mysql_stmt_insert_id(m_statement)); }
    [[nodiscard]] QString text(int column) const override { return QString::fromStdString(utf8(column)); }
    [[nodiscard]] std::string utf8(int column) const override;
    [[nodiscard]] QByteArray bytes(int column) const override { return QByteArray::fromStdString(utf8(column)); }
    [[nodiscard]] qint64 integer(int column) const override;
    [[nodiscard]] double real(int column) const override;
    [[nodiscard]] bool isNull(int column) const override { return m_columns.at(static_cast<std::size_t>(column)).isNull != 0; }

private:
    /// Of the present row. Texts stay with the library until they are asked for.
    struct Column
    {
        enum_field_types type = MYSQL_TYPE_STRING;
        qint64 whole = 0;
        double real = 0;
        unsigned long length = 0;
        my_bool isNull = 0;
    };
    bool ask(const SqlValues &values);
    bool storeRows();
    bool failed();

    MYSQL *const m_connection;
    MYSQL_STMT *m_statement; // null once closed
    const qint64 m_largestPacket;
    std::vector<Column> m_columns;
};

} // namespace mdash
