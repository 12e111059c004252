#include "platform/storage/drivers/serverhandle.h"

#include <QSqlDatabase>
#include <QSqlDriver>

#include <libpq-fe.h>
#include <mysql.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <cstring>

namespace mdash {

namespace {

/// Null if the connection's driver is another one. Qt names the type by its typedef or by its struct.
template<class Handle>
Handle *handleOf(const QSqlDatabase &connection, const char *typeName, const char *structName)
{
    const QVariant handle = connection.driver()->handle();
    if (!handle.isValid() || (std::strcmp(handle.typeName(), typeName) != 0 && std::strcmp(handle.typeName(), structName) != 0))
        return nullptr;
    return *static_cast<Handle *const *>(handle.constData());
}

} // namespace

PGconn *postgresHandleOf(const QSqlDatabase &connection)
{
    return handleOf<PGconn>(connection, "PGconn*", "pg_conn*");
}

MYSQL *mysqlHandleOf(const QSqlDatabase &connection)
{
    return handleOf<MYSQL>(connection, "MYSQL*", "st_mysql*");
}

bool isMariadb(const QSqlDatabase &connection)
{
    MYSQL *mysql = mysqlHandleOf(connection);
    return mysql && mariadb_connection(mysql) != 0;
}

void enableKeepalive(const QSqlDatabase &connection)
{
    const int socket = socketOf(connection);
    if (socket < 0)
        return;
    const auto set = [socket](int level, int option, int value) { setsockopt(socket, level, option, &value, sizeof value); };
    set(SOL_SOCKET, SO_KEEPALIVE, 1);
    set(IPPROTO_TCP, TCP_KEEPIDLE, 10); // s
    set(IPPROTO_TCP, TCP_KEEPINTVL, 5); // s
    set(IPPROTO_TCP, TCP_KEEPCNT, 3);
    set(IPPROTO_TCP, TCP_USER_TIMEOUT, 10'000); // ms
}

int announcedProcessOf(const QSqlDatabase &connection)
{
    return PQbackendPID(postgresHandleOf(connection));
}

QString cancellationOf(const QSqlDatabase &connection)
{
    if (MYSQL *mysql = mysqlHandleOf(connection))
        return QStringLiteral("KILL QUERY %1").arg(mysql_thread_id(mysql));
    return QStringLiteral("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE pid = %1 AND usename = current_user")
        .arg(announcedProcessOf(connection));
}

int socketOf(const QSqlDatabase &connection)
{
    if (const PGconn *postgres = postgresHandleOf(connection))
        return PQsocket(postgres);
    if (MYSQL *mysql = mysqlHandleOf(connection))
        return static_cast<int>(mysql_get_socket(mysql));
    return -1;
}

bool takeNotifications(const QSqlDatabase &connection, std::vector<QByteArray> &payloads)
{
    PGconn *postgres = postgresHandleOf(connection);
    if (!postgres || PQconsumeInput(postgres) == 0)
        return false;
    while (PGnotify *notification = PQnotifies(postgres)) {
        payloads.emplace_back(notification->extra);
        PQfreemem(notification);
    }
    return true;
}

} // namespace mdash
