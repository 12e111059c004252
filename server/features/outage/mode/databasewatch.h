#pragma once

#include "features/outage/copy/tableprobe.h"
#include "features/outage/mode/databaseverdict.h"
#include "features/outage/mode/workercall.h"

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
    /// Call if another node is blocked when this one joins. Until its first probe, it then does not claim to do the alerting.
    void expectObstacle();
    [[nodiscard]] DatabaseVerdict verdict() const;

    // For the heartbeat. Any thread.
    [[nodiscard]] bool isDiskFull() const { return m_isDiskFull; }
    [[nodiscard]] bool reportsBlocked() const { return m_reportsBlocked; }

private:
    static constexpr Millis probePause = 2 * timers::outageRound;

    [[nodiscard]] Millis now() const { return m_context.boot.now(); }
    void probeTables(const Hints &hints);
    void countWorker(bool isConnected, Millis duration);
    [[nodiscard]] UserText findObstacle(const Hints &hints) const;
    void noteTimes();
    void warn();
    void warnOfRefusals();

    const OutageContext &m_context;
    DatabaseVerdict m_verdict{now()};
    UserText m_obstacle;
    WorkerCall<TableProblem> m_probe;
    TableProblem m_tables;
    quint64 m_probedProblems = 0;
    int m_workerFailures = 0;
    bool m_lacksWorkers = false; // with a connection, so that requests fail
    Millis m_updatedAt = now();
    Millis m_refusesUntil{0}; // the end of the warning about refused connections
    Millis m_probeAt{0}; // when the next probe is due, or the pending one began
    std::atomic<bool> m_isDiskFull{false}, m_reportsBlocked{false};
};

} // namespace mdash
