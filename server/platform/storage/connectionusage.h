#pragma once

#include "platform/storage/database.h"

#include <atomic>

namespace mdash {

/// The open connections of all Database objects in this process.
inline std::atomic<int> openDatabaseConnections{0};

/// The connections of a database server, including those of other programs. Both are 0 for SQLite.
struct ConnectionUsage
{
    qint64 open = 0, limit = 0;

    /// Another node may then fail to start.
    [[nodiscard]] bool isNearLimit() const { return limit > 0 && open * 100 >= limit * 80; }
};
[[nodiscard]] Result<ConnectionUsage> readConnectionUsage(Database &database);

} // namespace mdash
