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
    [[nodiscard]] bool isNearLimit() const { return open > 0 && open * 100 >= limit * 80; }
};
[[nodiscard]] Result<ConnectionUsage> readConnectionUsage(Database &database);

/// Of the limits that apply to this database user, the one that is closest to being reached. Not for SQLite.
struct ConnectionLimit
{
    ConnectionUsage usage;
    QString name; // as the server calls it
    bool isBehindPooler = false; // whose own limits are unknown
};
[[nodiscard]] Result<ConnectionLimit> readTightestConnectionLimit(Database &database);

} // namespace mdash
