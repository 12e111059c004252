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

/// Opens the Qt SQL connection @p name to the first host that accepts writes, with the settings that our statements rely on. Call on the
/// thread that will use it. On failure no connection of that name is left behind.
[[nodiscard]] tl::expected<QSqlDatabase, ConnectFailure> openConnection(const DatabaseOptions &options, const QString &name);
/// Likewise to the first host that answers, a replica too, without our settings. A server's connection is in a read-only transaction.
[[nodiscard]] tl::expected<QSqlDatabase, ConnectFailure> openReadOnlyConnection(const DatabaseOptions &options, const QString &name);

} // namespace mdash
