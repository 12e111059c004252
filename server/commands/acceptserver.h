#pragma once

#include "runtime/nodeoptions.h"

namespace mdash {

/// Implements "admin accept-database-server". Returns the text that says what is lost.
[[nodiscard]] Result<QString> acceptDatabaseServer(const NodeOptions &options, const QString &host, bool isDryRun);

} // namespace mdash
