#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <memory>
#include <utility>

namespace mdash {

/// Whether the database does what alerting asks of it. A heartbeat cannot tell, because it has a connection and a table of its own.
/// Thread-safe.
class WorkMonitor
{
public:
    enum class Work { Shards, States, Flushes, Attempts };

    /// The latest outcome on one connection. Its owner must keep trying while that is a failure. Use from one thread.
    class Reporter
    {
    public:
        Reporter(std::shared_ptr<WorkMonitor> monitor, Work work) : m_monitor(std::move(monitor)), m_work(work) {}
        ~Reporter() { report(true); }
        Reporter(const Reporter &) = delete;
        Reporter &operator=(const Reporter &) = delete;

        void report(bool hasSucceeded)
        {
            if (std::exchange(m_isFailing, !hasSucceeded) == hasSucceeded)
                m_monitor->m_failing.at(static_cast<std::size_t>(m_work)) += hasSucceeded ? -1 : 1;
        }
        [[nodiscard]] bool isFailing() const { return m_isFailing; }

    private:
        const std::shared_ptr<WorkMonitor> m_monitor;
        const Work m_work;
        bool m_isFailing = false;
    };

    [[nodiscard]] bool isFailing(Work work) const { return m_failing.at(static_cast<std::size_t>(work)) > 0; }
    [[nodiscard]] bool isFailing() const
    {
        return std::ranges::any_of(m_failing, [](const std::atomic<int> &connections) { return connections > 0; });
    }

    /// Set while a copy or a peer does this node's alerting. The work then only reads, and lets its leases expire.
    std::atomic<bool> isSuspended{false};
    /// Set from a failure or a pause until the notifier has flushed what was due.
    std::atomic<bool> isCatchingUp{false};

private:
    std::array<std::atomic<int>, 4> m_failing{};
};

} // namespace mdash
