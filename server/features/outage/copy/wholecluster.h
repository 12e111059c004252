#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Fails unless @p database holds a cluster with all its tables, and no restore is writing to it.
[[nodiscard]] Result<void> requireWholeCluster(Database &database);

} // namespace mdash
