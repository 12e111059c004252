#pragma once

#include "platform/storage/connection.h"
#include "platform/storage/succession.h"

// The statements of the succession. They run before a connection becomes a Database, and on servers that it must not use.
namespace mdash {

/// The nodes of a cluster, as one server has them.
struct StoredMembers
{
    QString clusterId{}; // empty if the server holds no cluster
    qint64 newestHeartbeat = 0;
    Succession::Peers peers{};
};

/// Fails only if the server does not respond in time.
[[nodiscard]] tl::expected<ServerFacts, ConnectFailure> readServerFacts(HostConnection opened, const DatabaseOptions &options,
                                                                        const QString &host);
/// Empty if they cannot be read.
[[nodiscard]] StoredMembers readStoredMembers(QSqlDatabase connection, const DatabaseOptions &options);
/// What a standby has received on PostgreSQL, as a WAL location, or has applied on MySQL and MariaDB, as GTIDs. Empty if unknown.
[[nodiscard]] QString readStandbyPosition(QSqlDatabase connection, const DatabaseOptions &options);
/// Does nothing if another process has changed the entry since @p server was read.
[[nodiscard]] tl::expected<void, ConnectFailure> storeEntry(QSqlDatabase connection, const DatabaseOptions &options,
                                                            const ServerFacts &server, const SuccessionEntry &entry);

} // namespace mdash
