#pragma once

#include "platform/storage/statement.h"

#include <mysql.h>

namespace mdash {

/// A statement that uses the client library directly. Qt's driver resets a statement on the server before each run, which doubles the round
/// trips. The whole result is buffered until finish().
class MysqlStatement final : public Statement
{
public:
    /// @p maxPacketSize is the server's maximum packet size in bytes.
    MysqlStatement(MYSQL *connection, qint64 maxPacketSize)
        : m_connection(connection), m_statement(mysql_stmt_init(connection)), m_maxPacketSize(maxPacketSize)
    {}
    ~MysqlStatement() override { close(); }
    bool prepare(const QString &sql) override;
    bool execute(const SqlValues &values) override { return query(values) && storeRows(); }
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
    /// A column of the current row. Strings stay in the library's buffer until they are read.
    struct Column
    {
        enum_field_types type = MYSQL_TYPE_STRING;
        qint64 whole = 0;
        double real = 0;
        unsigned long length = 0;
        my_bool isNull = 0;
    };
    bool query(const SqlValues &values);
    bool storeRows();
    bool failed();

    MYSQL *const m_connection;
    MYSQL_STMT *m_statement; // null once closed
    const qint64 m_maxPacketSize;
    std::vector<Column> m_columns;
};

} // namespace mdash
