#pragma once

#include "base/clock.h"

#include <optional>

namespace mdash {

/// Detects jumps of the database's clock. After a jump, the leases of healthy nodes may look expired and must not be taken over.
/// Not thread-safe.
class ClockJumpGuard
{
public:
    static constexpr Millis tolerance{2'000};
    /// Longer than the leases of notifications and shards.
    /// After this time, the leases that were granted before the jump have been renewed, released or have really expired.
    static constexpr Millis takeoverPause{38'000};

    /// Call with each reading of the database's clock and the BootClock time of that reading. Returns false for takeoverPause after a jump.
    [[nodiscard]] bool allowsTakeover(TimePoint databaseTime, Millis bootTime)
    {
        const TimePoint bootedAt = databaseTime - bootTime;
        if (m_bootedAt && std::chrono::abs(bootedAt - *m_bootedAt) > tolerance)
            m_pausedUntil = bootTime + takeoverPause;
        m_bootedAt = bootedAt;
        return bootTime >= m_pausedUntil;
    }

private:
    std::optional<TimePoint> m_bootedAt; // by the database's clock; constant unless that clock jumps
    Millis m_pausedUntil{0}; // by the boot clock
};

} // namespace mdash
