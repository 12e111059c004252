#include "features/outage/mode/databasewatch.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// A healthy node never probes.
void DatabaseWatch::probeTables(const Hints &hints)
{
    DatabaseGate &gate = *m_context.host.gate;
    const std::shared_ptr<WorkMonitor> &work = m_context.control.work;
    const bool mayBeFull = hints.isFullElsewhere || m_tables.isDiskFull || gate.writes.state() == WriteMonitor::State::Full;
    const bool isSuspect = mayBeFull || hints.isBlockedElsewhere || !m_tables.text.isEmpty() || gate.tableProblems != m_probedProblems ||
                           work->isFailing() || work->hasSkippedLockedRows || m_workerFailures > 0 || hints.isWritingBack;
    if (!m_probe.isPending()) {
        if (!isSuspect || now() < m_probeAt || (m_verdict.isSlow && m_tables.text.isEmpty()))
            return;
        m_probedProblems = gate.tableProblems;
        work->hasSkippedLockedRows = false;
        m_probeAt = now();
    }
    const auto probed = m_probe.poll(m_context.workers, [mayBeFull, work, &clock = m_context.boot](OutageWork &worker) {
        WorkMonitor::Reporter reporter(work, WorkMonitor::Work::Probe);
        reporter.watch(worker.database);
        const Millis slowAt = clock.now() + WorkMonitor::patience / 2;
        const auto problem = probeAlertingTables(worker.database, mayBeFull, clock);
        if (const auto hanging = work->failure(WorkMonitor::Work::Probe); !problem && hanging)
            return Result<TableProblem>(TableProblem{hanging->cause});
        // The database ends a transaction whose next statement does not arrive. That is no lack of connections.
        const bool wasCut = !problem && lacksConnection(problem.error()) && clock.now() >= slowAt && worker.database.ping();
        return wasCut ? TableProblem{problem.error().detail} : problem;
    });
    if (const auto hanging = work->failure(WorkMonitor::Work::Probe); !probed && hanging && m_lacksWorkers) {
        m_tables.text = hanging->cause; // so that worker has a connection
        countWorker(true, hanging->age);
    }
    if (!probed)
        return;
    const Millis beganAt = std::exchange(m_probeAt, now() + probePause);
    if (*probed)
        m_tables = **probed;
    else
        --m_probedProblems; // another worker may have a connection
    m_isDiskFull = m_tables.isDiskFull;
    countWorker(*probed || !lacksConnection(probed->error()), now() - beganAt);
}

/// A probe can get any worker, and only some may have a connection. Failures weigh more, so that the verdict does not alternate.
/// A success counts for its @p duration, or a locked table would keep the node from using its connections again. So does a refusal,
/// or the waits at a full pooler would delay the verdict until the copy is too old to serve users.
void DatabaseWatch::countWorker(bool isConnected, Millis duration)
{
    constexpr int perFailure = 2, limit = 3 * perFailure;
    const int probes = isConnected || now() < m_refusesUntil ? 1 + static_cast<int>(duration / probePause) : 1;
    m_workerFailures = std::clamp(m_workerFailures + probes * (isConnected ? -1 : perFailure), 0, limit);
    m_lacksWorkers = m_workerFailures == limit || (m_lacksWorkers && m_workerFailures > 0);
}

UserText DatabaseWatch::findObstacle(const Hints &hints) const
{
    if (!m_tables.text.isEmpty())
        return m_tables.text;
    if (m_verdict.isSlow && hints.hasCopy)
        return userText("outage.databaseSlow", u"a round trip takes %1 ms or more"_s, timers::slowRoundTrip.count());
    if (const auto failure = m_context.control.work->failure(); failure && now() - m_verdict.lostAt >= timers::reconnection)
        return failure->cause;
    if (hints.cannotWriteBack && hints.hasCopy)
        return userText("outage.writeBackFails", u"the journal of the outage cannot be stored; see the node's log"_s);
    return hints.isYielding ? userText("outage.noEvaluator", u"no node that evaluates rules has the database"_s) : UserText();
}

void DatabaseWatch::warn()
{
    const bool isLasting = m_verdict.staysBlocked();
    m_context.warnings.set(
        {.kind = u"alerting-blocked"_s,
         .level = FindingLevel::Red,
         .text = userText("outage.blocked", u"Alerting cannot use the database: %1."_s, m_obstacle),
         .advice = userText(
             "outage.blockedAdvice",
             u"Check the database's locks, connection limit and latency. If no node can use it, notifications continue in outage mode."_s)},
        isLasting);
    if (m_reportsBlocked.exchange(isLasting) == isLasting)
        return;
    if (isLasting)
        qWarning().noquote() << "alerting cannot use the database:" << m_obstacle;
    if (m_verdict.isServing())
        m_context.host.sendHeartbeat();
}

/// The workers that have a connection take all requests meanwhile.
void DatabaseWatch::warnOfRefusals()
{
    DatabaseGate &gate = *m_context.host.gate;
    if (gate.hasRefusedConnection.exchange(false))
        m_refusesUntil = now() + timers::maxCopyLag;
    if (!gate.isOpen())
        m_refusesUntil = {};
    m_context.warnings.set(
        {.kind = u"database-refuses-connections"_s,
         .level = FindingLevel::Red,
         .text = userText("outage.connectionsRefused", u"The database refuses new connections, so requests can be slow or fail."_s),
         .advice = userText("outage.connectionsRefusedAdvice",
                            u"Check the connection limits and the password of the database user. The node's log has the reason."_s)},
        now() < m_refusesUntil);
}

void DatabaseWatch::noteTimes()
{
    const WorkMonitor &work = *m_context.control.work;
    DatabaseVerdict &verdict = m_verdict;
    verdict.now = now();
    if (verdict.access == DatabaseAccess::Starting)
        verdict.startedAt = verdict.now;
    if (verdict.access == DatabaseAccess::Unreadable)
        verdict.unreadableAt = verdict.now;
    if (verdict.isLost())
        verdict.lostAt = verdict.now;
    if (verdict.isFailing()) {
        verdict.failedAt = verdict.now;
        const auto failure = verdict.isBlocked() ? work.failure() : std::nullopt;
        verdict.failingSince = verdict.failingSince.value_or(verdict.now - (failure ? failure->age : Millis(0)));
    }
    verdict.blockedSince = verdict.isBlocked() ? std::optional(verdict.blockedSince.value_or(verdict.now)) : std::nullopt;
    // A database that fails again before the notifications have caught up would otherwise delay them without end.
    if (verdict.workingFor() >= (work.isCatchingUp ? timers::maxPeerWait : timers::stableDatabase))
        verdict.failingSince.reset();
}

void DatabaseWatch::update(const DatabaseStatus &status, const Hints &hints)
{
    m_context.control.work->observe(std::min(now() - std::exchange(m_updatedAt, now()), timers::outageRound + timers::peerTimeout));
    DatabaseAccess &access = m_verdict.access = status.access;
    m_verdict.isSlow = status.roundTrip >= timers::slowRoundTrip;
    if (m_verdict.isServing())
        probeTables(hints);
    else if (access == DatabaseAccess::Unreadable && !m_lacksWorkers)
        m_workerFailures = 0;
    // A heartbeat that is overdue for lack of a connection does not mean that requests can still read.
    if (m_verdict.isServing() ? m_lacksWorkers : access == DatabaseAccess::Unwritable && now() < m_refusesUntil)
        access = DatabaseAccess::Unreadable;
    if (m_verdict.isServing() && m_tables.isDiskFull)
        access = DatabaseAccess::Unwritable;
    m_obstacle = findObstacle(hints);
    m_verdict.hasObstacle = !m_obstacle.isEmpty();
    noteTimes();
    warnOfRefusals();
    warn();
}

void DatabaseWatch::expectObstacle()
{
    m_tables.text = userText("outage.blockedElsewhere", u"another node reports that"_s);
    m_verdict.hasObstacle = true;
}

DatabaseVerdict DatabaseWatch::verdict() const
{
    DatabaseVerdict verdict = m_verdict;
    verdict.now = now();
    return verdict;
}

} // namespace mdash
