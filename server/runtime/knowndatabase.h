#pragma once

#include "platform/storage/databaseoptions.h"

namespace mdash {

/// Whether a node with this data directory has connected to @p database before. Its address is then right, so it is worth waiting for.
[[nodiscard]] bool isKnownDatabase(const QString &dataDirectory, const DatabaseOptions &database);
/// A failure is only logged.
void rememberDatabase(const QString &dataDirectory, const DatabaseOptions &database);

} // namespace mdash
