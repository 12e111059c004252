#pragma once

#include "platform/storage/databaseoptions.h"

#include <QByteArrayList>

namespace mdash {

/// One for each host, because an operator may add a standby during an outage. Without the user, which may be rotated.
[[nodiscard]] QByteArrayList databaseAddresses(const DatabaseOptions &database);
/// Whether a node with this data directory has connected to @p database before. Its address is then right, so it is worth waiting for.
[[nodiscard]] bool isKnownDatabase(const QString &dataDirectory, const DatabaseOptions &database);
/// A failure is only logged.
void rememberDatabase(const QString &dataDirectory, const DatabaseOptions &database);

} // namespace mdash
