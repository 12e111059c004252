#pragma once

#include "features/outage/mode/outagehost.h"

namespace mdash {

/// For how long the node has had, or lacked, a working database. It counts only what it has observed, so a process that was frozen does not
/// mistake that for an outage. Use from one thread, unless noted.
class DatabaseWatch
{
public:
    /// A database that works for less than this does not end an outage.
    static constexpr Millis stableAfter{5'000};

    DatabaseWatch(NodeBase &node, const OutageHost &host, PostTo<OutageWork> workers)
        : m_node(node), m_host(host), m_workers(std::move(workers))
    {}

    /// Call every second. @p isFullElsewhere: another node says that the disk is full.
    void update(bool isFullElsewhere);
    /// Call while a peer has the database. An outage of the cluster begins only when that ends.
    void restartLoss() { m_lostAt = m_node.boot.now(); }

    [[nodiscard]] DatabaseAccess access() const { return m_access; }
    [[nodiscard]] bool isLost() const { return m_access == DatabaseAccess::Unreadable || m_access == DatabaseAccess::Unwritable; }
    [[nodiscard]] bool isWorking() const { return m_access == DatabaseAccess::Working; }
    /// False in the moment between a reconnection and the first heartbeat.
    [[nodiscard]] bool isOnlyReadable() const
    {
        return m_access == DatabaseAccess::Unwritable && m_node.boot.now() - m_unreadableAt >= stableAfter;
    }
    [[nodiscard]] bool isStable() const { return isWorking() && !m_lostAt; }
    [[nodiscard]] bool isLostFor(Millis time) const { return isLost() && m_lostAt && m_node.boot.now() - *m_lostAt >= time; }
    [[nodiscard]] Millis workingFor() const { return m_node.boot.now() - m_failedAt; }
    [[nodiscard]] bool isDiskFull() const { return m_probe->isFull; } // any thread

private:
    struct Probe
    {
        std::atomic<bool> isRunning{false}, isFull{false};
    };

    NodeBase &m_node;
    const OutageHost &m_host;
    const PostTo<OutageWork> m_workers;
    const std::shared_ptr<Probe> m_probe = std::make_shared<Probe>();
    DatabaseAccess m_access = DatabaseAccess::Starting;
    std::optional<Millis> m_lostAt;
    Millis m_failedAt = m_node.boot.now(), m_unreadableAt{0}, m_probeAt{0};
};

} // namespace mdash
