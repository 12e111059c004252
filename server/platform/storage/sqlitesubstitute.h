#pragma once

#include "base/clock.h"
#include "platform/storage/sqlfailure.h"

#include <set>
#include <string>

namespace mdash {

/// Makes a SQLite file a substitute for the shared database: in outage mode, and in the cluster simulator.
struct SqliteSubstitute
{
    std::set<std::string, std::less<>> omitted, readOnly; // tables; a statement that ignores this fails with Unavailable
    std::function<TimePoint()> now; // for DBNOW; any thread
    /// If set, it is asked before each statement except ROLLBACK, and can fail it.
    std::function<SqlFailure(const QString &sql, bool isInTransaction)> failureOf{};
};

} // namespace mdash
