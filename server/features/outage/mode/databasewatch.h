#pragma once

#include "features/outage/copy/tableprobe.h"
#include "features/outage/mode/workercall.h"
#include "platform/cluster/outagetimers.h"

namespace mdash {

/// Judges the database by the heartbeats and by the work of alerting, and keeps the time of its failure. It counts only what it has
/// observed, so a process that was frozen does not mistake that for an outage. Use from one thread, unless noted.
class DatabaseWatch
{
public:
    explicit DatabaseWatch(const OutageContext &context) : m_context(context) {}

    struct Hints
    {
        bool isBlockedElsewhere = false, isFullElsewhere = false; // as other nodes say
        bool isYielding = false; // see mustYield()
        bool isWritingBack = false, cannotWriteBack = false;
        bool hasCopy = false; // without one, a slow database is better than none
    };
    /// Call in each round.
    void update(const DatabaseStatus &status, const Hints &hints);
    /// Call while another node does the alerting. An outage of the cluster begins only when that ends.
    void restartFailure() { m_failingSince = now(); }
    /// Call if another node is blocked when this one joins. Until its first probe, it then does not claim to do the alerting.
    void expectObstacle() { m_obstacle = m_tables.text = userText("outage.blockedElsewhere", QStringLiteral("another node reports that")); }

    // While the node runs, it is one of these three:
    [[nodiscard]] bool isLost() const { return m_access == DatabaseAccess::Unreadable || m_access == DatabaseAccess::Unwritable; }
    /// Requests can use the database, but alerting cannot.
    [[nodiscard]] bool isBlocked() const { return isServing() && !m_obstacle.isEmpty(); }
    [[nodiscard]] bool isWorking() const { return isServing() && m_obstacle.isEmpty(); }

    [[nodiscard]] bool isServing() const { return m_access == DatabaseAccess::Serving; }
    [[nodiscard]] bool isFailing() const { return isLost() || isBlocked(); }
    /// Short recoveries count as part of the failure. A single failed statement does not continue it.
    [[nodiscard]] bool isFailingFor(Millis time) const
    {
        return (isLost() || m_reportsBlocked) && m_failingSince && now() - *m_failingSince >= time;
    }
    [[nodiscard]] bool isServingSteadily() const { return isServing() && now() - m_lostAt >= timers::stableDatabase; }
    [[nodiscard]] bool isWorkingSteadily() const { return isWorking() && now() - m_failedAt >= timers::stableDatabase; }
    [[nodiscard]] Millis workingFor() const { return now() - std::max(m_failedAt, m_startedAt); }
    /// False in the moment between a reconnection and the first heartbeat.
    [[nodiscard]] bool isOnlyReadable() const
    {
        return m_access == DatabaseAccess::Unwritable && now() - m_unreadableAt >= timers::stableDatabase;
    }
    /// The heartbeats are overdue, but a request may still store a change.
    [[nodiscard]] bool isOnlySlow() const { return m_isSlow && isOnlyReadable(); }
    // For the heartbeat. Any thread.
    [[nodiscard]] bool isDiskFull() const { return m_isDiskFull; }
    [[nodiscard]] bool reportsBlocked() const { return m_reportsBlocked; }

private:
    static constexpr Millis longAgo = -timers::stableDatabase, probePause = 2 * timers::outageRound;

    [[nodiscard]] Millis now() const { return m_context.boot.now(); }
    void probeTables(const Hints &hints);
    void countWorker(bool isConnected, Millis duration);
    [[nodiscard]] UserText findObstacle(const Hints &hints) const;
    void warn();
    void warnOfRefusals();

    const OutageContext &m_context;
    DatabaseAccess m_access = DatabaseAccess::Starting;
    bool m_isSlow = false;
    UserText m_obstacle;
    WorkerCall<TableProblem> m_probe;
    TableProblem m_tables;
    quint64 m_probedProblems = 0;
    int m_workerFailures = 0;
    bool m_lacksWorkers = false; // with a connection, so that requests fail
    std::optional<Millis> m_failingSince, m_blockedSince;
    Millis m_startedAt = now(), m_lostAt = longAgo, m_failedAt = longAgo, m_unreadableAt = longAgo; // when it was last so
    Millis m_updatedAt = now();
    Millis m_refusesUntil{0}; // the end of the warning about refused connections
    Millis m_probeAt{0}; // when the next probe is due, or the pending one began
    std::atomic<bool> m_isDiskFull{false}, m_reportsBlocked{false};
};

} // namespace mdash
