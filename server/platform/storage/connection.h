#pragma once

#include "base/error.h"
#include "platform/storage/databaseoptions.h"
#include "platform/storage/sqlfailure.h"

#include <QSqlDatabase>

namespace mdash {

/// Why no connection could be made. The sentence names the database and is for operators.
struct ConnectFailure
{
    SqlFailure failure = SqlFailure::ConnectionLost;
    UserText sentence;
};

struct HostConnection
{
    QSqlDatabase connection;
    bool isWritable = true;
};

/// As openConnection(), but to @p host, which may be read-only.
[[nodiscard]] tl::expected<HostConnection, ConnectFailure> openHost(const DatabaseOptions &options, const QString &name,
                                                                    const QString &host);
/// Puts the name of @p host before the sentence of @p cause.
[[nodiscard]] ConnectFailure failureAtHost(const DatabaseOptions &options, const QString &host, ConnectFailure cause);
/// Sums up why each of the hosts cannot be used.
[[nodiscard]] ConnectFailure failureOfAllHosts(const DatabaseOptions &options, const std::vector<ConnectFailure> &failures);
[[nodiscard]] ConnectFailure readOnlyFailure();

/// Opens the Qt SQL connection @p name to the first host that accepts writes, with the settings that our statements rely on. Call on the
/// thread that will use it. On failure no connection of that name is left behind.
[[nodiscard]] tl::expected<QSqlDatabase, ConnectFailure> openConnection(const DatabaseOptions &options, const QString &name);
/// Likewise to the first host that answers, a replica too, without our settings. A server's connection is in a read-only transaction.
[[nodiscard]] tl::expected<QSqlDatabase, ConnectFailure> openReadOnlyConnection(const DatabaseOptions &options, const QString &name);

} // namespace mdash
