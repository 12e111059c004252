#pragma once

#include <QByteArray>

#include <vector>

class QSqlDatabase;
typedef struct pg_conn PGconn;
typedef struct st_mysql MYSQL;

namespace mdash {

// What Qt's drivers of PostgreSQL and MySQL do not offer, from the client libraries beneath them.

/// Null if the connection's driver is another one.
[[nodiscard]] PGconn *postgresHandleOf(const QSqlDatabase &connection);
[[nodiscard]] MYSQL *mysqlHandleOf(const QSqlDatabase &connection);
[[nodiscard]] bool isMariadb(const QSqlDatabase &connection);

/// Makes a TCP connection fail when the server's machine has vanished, also during a statement without a timeout.
void enableKeepalive(const QSqlDatabase &connection);

/// PQbackendPID(), or 0 for another driver.
[[nodiscard]] int announcedProcessOf(const QSqlDatabase &connection);

/// SQL with which another connection to the same server cancels the present statement of @p connection.
[[nodiscard]] QString cancellationOf(const QSqlDatabase &connection);

/// Descriptor of the connection's socket; -1 if it has none, as SQLite.
[[nodiscard]] int socketOf(const QSqlDatabase &connection);

/// What the notifications that came since the last call carry. False if the connection is broken, or is not one of PostgreSQL.
[[nodiscard]] bool takeNotifications(const QSqlDatabase &connection, std::vector<QByteArray> &payloads);

} // namespace mdash
