#pragma once

#include <atomic>
#include <chrono>
#include <list>
#include <memory>
#include <mutex>

namespace mdash {

/// Detects a database that responds but does not complete writes. No server timeout covers a commit that waits for a dead standby or a
/// stalled disk, so the node times its own commits. Thread-safe. Shared by all connections of a node.
class WriteMonitor
{
public:
    enum class State { Ok, Stalled, Full, ReadOnly };
    static constexpr std::chrono::seconds maxCommitTime{5};

    /// Marks a committing statement as in progress on @p socket (-1: none) until the returned guard is destroyed.
    [[nodiscard]] std::shared_ptr<void> watch(int socket, std::chrono::seconds limit);
    /// Call once a second. Counting ticks avoids blaming the database for time in which this process was suspended. If one statement
    /// exceeds its limit, writes count as stalled, and all pending ones fail as if their connections were lost.
    void tick();
    /// Records a full disk. The state lasts several seconds, because small writes may still succeed when a dashboard does not fit.
    void recordFull();
    /// Whether the node reads from a last primary that has become read-only.
    void setReadOnly(bool isReadOnly) { m_isReadOnly = isReadOnly; }
    /// Records a confirmed commit that changed a row.
    void recordStored();
    [[nodiscard]] State state() const;

private:
    struct Pending
    {
        int socket = -1; // our own descriptor, as in ConnectionSockets
        std::chrono::seconds left{};
    };

    std::atomic<bool> m_isReadOnly{false};
    mutable std::mutex m_mutex; // guards the members below
    std::list<Pending> m_pending;
    bool m_isStalled = false;
    std::chrono::seconds m_fullFor{0};
};

} // namespace mdash
