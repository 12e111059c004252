#pragma once

#include "platform/storage/connection.h"
#include "platform/storage/hostaddress.h"

#include <vector>

namespace mdash {

using SetUpResult = tl::expected<void, ConnectFailure>;

/// What makes one kind of database different when a connection is opened.
struct Driver
{
    QLatin1StringView plugin;  // of Qt SQL
    QLatin1StringView product; // in sentences
    quint16 port;              // where its server listens by default
    /// Says where and how to connect; before QSqlDatabase::open().
    SetUpResult (*describe)(QSqlDatabase &connection, const DatabaseOptions &options, const HostAddress &address);
    /// Checks that we may work there, and sets the session up. After a failure with SqlFailure::ReadOnly, the session is set up too.
    SetUpResult (*setUp)(QSqlDatabase &connection, const DatabaseOptions &options);
    /// What it means that open() failed.
    SqlFailure (*judge)(const QSqlDatabase &connection);
};

[[nodiscard]] Driver sqliteDriver();
[[nodiscard]] Driver postgresDriver();
[[nodiscard]] Driver mysqlDriver();

/// Refuses an open connection without the TLS that @p options require, in case setMysqlVerification() had no effect on it.
[[nodiscard]] SetUpResult checkMysqlTls(QSqlDatabase &connection, const DatabaseOptions &options);

/// Has the next connection that Qt's PostgreSQL driver opens on this thread begin a read-only transaction before the driver's own SET
/// statements. A rollback then undoes them, and behind a pooler they reach no other client.
[[nodiscard]] SetUpResult describePostgresReader(QSqlDatabase &connection, const DatabaseOptions &options, const HostAddress &address);
[[nodiscard]] SetUpResult setUpPostgresReader(QSqlDatabase &connection, const DatabaseOptions &options);

enum class SettingScope { Session, Transaction };
/// A select list that sets PostgreSQL's timeouts for locks, statements and idle transactions.
[[nodiscard]] QString postgresTimeouts(const DatabaseOptions &options, SettingScope scope);

/// How long the client waits for a server that sends nothing; 0: forever. One that lets its own timeout pass hangs or is cut off.
[[nodiscard]] std::chrono::seconds responseTimeoutOf(const DatabaseOptions &options);

/// By the code that Qt's driver passes on; a code that means nothing here is a connection that was lost.
[[nodiscard]] SqlFailure judgeByCode(DatabaseKind kind, const QSqlError &error);

/// Runs @p sql on a connection that is being set up and answers its rows as text.
[[nodiscard]] tl::expected<std::vector<QStringList>, ConnectFailure> ask(QSqlDatabase &connection, DatabaseKind kind,
                                                                         const QString &sql);

/// A problem that another attempt does not cure.
[[nodiscard]] tl::unexpected<ConnectFailure> refused(UserText sentence);

/// Rounded up.
[[nodiscard]] int wholeSeconds(std::chrono::milliseconds duration);

} // namespace mdash
