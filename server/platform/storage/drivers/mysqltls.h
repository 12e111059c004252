#pragma once

#include <QString>

struct ssl_st;
struct st_mysql;

namespace mdash {

/// Null without TLS, or if the client library does not use OpenSSL.
[[nodiscard]] const ssl_st *tlsOfMysql(const st_mysql *connection);

[[nodiscard]] bool requiresMysqlTls(const QString &tlsMode);

/// Sets what a connection verifies in @p tlsMode, because the defaults of the client library depend on its version. Since 3.4 it checks
/// the server's name whenever it has a CA, but never on the loopback interface. If the mode requires TLS, nothing is sent to a peer without
/// it.
void setMysqlVerification(st_mysql *connection, const QString &tlsMode);

/// Applies setMysqlVerification() to the next connection that Qt's driver opens on this thread.
void prepareMysqlVerification(const QString &tlsMode);
/// False if that connection was opened without it, as by a Qt driver with a client library of its own.
[[nodiscard]] bool wasMysqlVerificationApplied();

} // namespace mdash
