#pragma once

#include "platform/cluster/bootclock.h"
#include "platform/storage/database.h"

namespace mdash {

struct TableProblem
{
    UserText text; // empty if there is none
    bool isDiskFull = false;
};

/// Tries on each table what alerting does with it, and rolls that back. Heartbeats may work while this fails, and one failed write does
/// not show whether all would fail. With @p triesLargeRows it also finds a disk that is nearly full. Fails if it cannot tell.
[[nodiscard]] Result<TableProblem> probeAlertingTables(Database &database, bool triesLargeRows, const BootClock &clock);

/// Whether the database has no connection, or no resources, for any statement of this thread.
[[nodiscard]] bool lacksConnection(const Error &error);

} // namespace mdash
