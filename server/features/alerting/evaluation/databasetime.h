#pragma once

#include "base/clock.h"
#include "platform/cluster/bootclock.h"

#include <atomic>
#include <optional>

namespace mdash {

/// Estimates the database's clock between two readings. Thread-safe.
class DatabaseTime
{
public:
    explicit DatabaseTime(const BootClock &clock) : m_clock(clock) {}

    /// The database returned @p now for a query sent at @p requested by the boot clock. After the first reading, readings with a long round
    /// trip are ignored.
    void set(TimePoint now, std::chrono::milliseconds requested)
    {
        constexpr std::chrono::milliseconds maxRoundTrip{1'000};
        const std::chrono::milliseconds duration = m_clock.now() - requested;
        if (duration <= maxRoundTrip || !m_isKnown)
            m_bootedAt = now - (requested + duration / 2);
        m_isKnown = true;
    }
    /// Nullopt before the first reading.
    [[nodiscard]] std::optional<TimePoint> now() const
    {
        return m_isKnown ? std::optional(m_bootedAt.load() + m_clock.now()) : std::nullopt;
    }

private:
    const BootClock &m_clock;
    std::atomic<TimePoint> m_bootedAt{TimePoint()}; // the zero of m_clock, by the database's clock
    std::atomic<bool> m_isKnown{false};
};

} // namespace mdash
