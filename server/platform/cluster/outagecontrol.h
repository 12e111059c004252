#pragma once

#include "base/clock.h"
#include "platform/cluster/bootclock.h"
#include "platform/cluster/workmonitor.h"

#include <atomic>
#include <mutex>
#include <optional>

namespace mdash {

enum class NotifyMode {
    Normal,
    Paused,
    // On the local copy:
    Standby, // a peer sends; this node only keeps its groups current
    Sender,
    Isolated, // as Sender, but the node's own network may be broken, so it sends no errors and no resolved alerts
};

/// How outage mode steers a set of features (see features/outage/README.md). Thread-safe.
class OutageControl
{
public:
    explicit OutageControl(const BootClock &clock) : m_clock(clock) {}

    /// The mode turns to Paused at @p until by the boot clock, so that a node that was frozen asks its peers first.
    void setNotifyMode(NotifyMode mode, Millis until = Millis::max())
    {
        const std::lock_guard lock(m_mutex);
        m_mode = mode;
        m_until = until;
    }
    [[nodiscard]] NotifyMode notifyMode() const
    {
        const std::lock_guard lock(m_mutex);
        return m_clock.now() < m_until ? m_mode : NotifyMode::Paused;
    }
    [[nodiscard]] bool isOnCopy() const { return copiedAt.has_value(); }
    void countAttempts(int change)
    {
        deliveriesInProgress += change;
        if (change != 0)
            lastAttemptAt = m_clock.now();
    }

    // Set before the parts are created:
    bool isEnabled = false;
    std::optional<TimePoint> copiedAt; // for the features that run on the local copy

    /// Flushes, and attempts whose result is not journalled yet. A flush counts itself before it reads the mode.
    std::atomic<int> deliveriesInProgress{0};
    std::atomic<Millis> lastAttemptAt{Millis::min()}; // when one began or ended, by the boot clock
    /// The database fails, and the peers may not know the result of an attempt yet. A node that stops waits for them.
    std::atomic<bool> hasNewsForPeers{false};
    std::atomic<bool> isReplacedByCopy{false}; // another set of features runs on the local copy
    std::atomic<bool> mayMissPostedAlerts{false}; // they must not expire meanwhile
    const std::shared_ptr<WorkMonitor> work = std::make_shared<WorkMonitor>();

private:
    const BootClock &m_clock;
    mutable std::mutex m_mutex; // guards the members below
    NotifyMode m_mode = NotifyMode::Normal;
    Millis m_until = Millis::max();
};

} // namespace mdash
