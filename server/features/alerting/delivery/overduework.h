#pragma once

#include "base/epochtime.h"
#include "platform/storage/database.h"

// Finds flushes and evaluations that should have happened. Reads without locks, so every node sees them, whatever blocks them.

namespace mdash {

constexpr Millis flushOverdueAfter{30'000};

/// SQL condition on `alert_group g`: its flush is late, or has been postponed because it failed more than once.
[[nodiscard]] QString isFlushOverdueSql();

struct OverdueFlushes
{
    qint64 groups = 0;
    Millis longestDelay{0};
};
[[nodiscard]] Result<OverdueFlushes> findOverdueFlushes(Database &database, bool isOnlyForPanels);

/// How long the oldest evaluation whose result is not stored has been due, or zero if that is less than @p tolerance. Also zero if no node
/// is meant to evaluate rules.
[[nodiscard]] Result<Millis> findEvaluationDelay(Database &database, Millis tolerance);

} // namespace mdash
