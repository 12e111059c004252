#pragma once

#include "features/outage/mode/outagehost.h"
#include "platform/cluster/outagetimers.h"

namespace mdash {

/// What DatabaseWatch has found, as of `now`. Times are by the boot clock.
struct DatabaseVerdict
{
    static constexpr Millis longAgo = -timers::stableDatabase;

    Millis now{0};
    DatabaseAccess access = DatabaseAccess::Starting;
    bool hasObstacle = false, isSlow = false;
    std::optional<Millis> failingSince{}, blockedSince{};
    Millis startedAt = now, lostAt = longAgo, failedAt = longAgo, unreadableAt = longAgo; // when it was last so

    // While the node runs, it is one of these three:
    [[nodiscard]] bool isLost() const { return access == DatabaseAccess::Unreadable || access == DatabaseAccess::Unwritable; }
    /// Requests can use the database, but alerting cannot.
    [[nodiscard]] bool isBlocked() const { return isServing() && hasObstacle; }
    [[nodiscard]] bool isWorking() const { return isServing() && !hasObstacle; }

    [[nodiscard]] bool isServing() const { return access == DatabaseAccess::Serving; }
    [[nodiscard]] bool isFailing() const { return isLost() || isBlocked(); }
    /// For more than a single failed statement.
    [[nodiscard]] bool staysBlocked() const { return blockedSince && failedAt - *blockedSince >= 2 * timers::outageRound; }
    /// Short recoveries count as part of the failure.
    [[nodiscard]] bool isFailingFor(Millis time) const
    {
        return (isLost() || staysBlocked()) && failingSince && now - *failingSince >= time;
    }
    [[nodiscard]] bool isServingSteadily() const { return isServing() && now - lostAt >= timers::stableDatabase; }
    [[nodiscard]] bool isWorkingSteadily() const { return isWorking() && now - failedAt >= timers::stableDatabase; }
    [[nodiscard]] Millis workingFor() const { return now - std::max(failedAt, startedAt); }
    /// False in the moment between a reconnection and the first heartbeat.
    [[nodiscard]] bool isOnlyReadable() const
    {
        return access == DatabaseAccess::Unwritable && now - unreadableAt >= timers::stableDatabase;
    }
    /// The heartbeats are overdue, but a request may still store a change.
    [[nodiscard]] bool isOnlySlow() const { return isSlow && isOnlyReadable(); }
};

} // namespace mdash
