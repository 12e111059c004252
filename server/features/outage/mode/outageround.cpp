#include "features/outage/mode/outageround.h"

#include "features/outage/mode/copyrole.h"
#include "features/outage/peers/outagedecision.h"

namespace mdash {

namespace {

/// One call of decideRound().
class RoundDecision
{
public:
    RoundDecision(const NodeObservations &node, const IncidentObservations &seen, OutageRound previous)
        : m_node(node), m_seen(seen), m_round(std::move(previous))
    {}

    OutageRound take()
    {
        m_actions = {};
        followCluster();
        describeNode();
        if (!m_round.isIncident() && !m_seen.poll)
            m_round.phase = needsIncident() ? Waiting : m_node.hasJoined ? Normal : Starting;
        if (m_round.isIncident())
            continueIncident();
        if (!m_round.isIncident())
            resume();
        describeNode();
        return std::move(m_round);
    }

private:
    using enum OutagePhase;
    using Copy = RoundActions::Copy;

    void followCluster()
    {
        if (m_status.clusterId.isEmpty() && m_node.header) {
            m_status.alertedAt = m_node.header->cluster.time;
            m_status.databaseSeenAt = epochMillisOf(std::max(m_node.header->copiedAt(), m_node.databaseSeenAt));
        }
        if (std::exchange(m_status.clusterId, m_node.clusterId) != m_node.clusterId) {
            m_round.phase = Starting;
            m_incident = {};
        }
    }

    [[nodiscard]] bool isOnCopy() const { return m_seen.isOnCopy && m_actions.copy != Copy::Stop; }

    void describeNode()
    {
        const OutageSettings &settings = m_node.settings;
        m_status.id = m_node.nodeId;
        m_status.name = settings.nodeName;
        m_status.url = m_node.url;
        m_status.isInOutageMode = isOnCopy();
        m_status.hasLostDatabase = m_database.isLost() || (isOnCopy() && !m_database.isServingSteadily());
        m_status.hasDatabase = m_database.isServing() && !m_status.hasLostDatabase;
        m_status.isBlocked = m_database.isBlocked() && !m_status.hasLostDatabase;
        m_status.lacksEvaluation = !settings.hasAlerting || !settings.evaluates || m_node.state == NodeState::Draining;
        const bool isHeldBack = m_incident.isYielding || (m_incident.pausedAt && m_round.phase < AwaitingSender);
        m_status.notifiesNormally =
            m_database.isWorking() && !m_node.isWorkFailing && settings.hasAlerting && m_node.state == NodeState::Ready && !isHeldBack;
        const bool mayHaveAttempts = m_database.isFailing() || m_node.isWorkFailing || m_incident.pausedAt; // one can outlast the fault
        m_status.isFinishing = mayHaveAttempts && !m_node.clusterId.isEmpty() && !m_seen.hasJournalledDeliveries;

        const qint64 time = epochMillisOf(m_node.time), seenAt = time - m_node.verdictAge.count();
        m_status.databaseTime = (m_database.isServingSteadily() || m_database.isLost()) && m_node.isTimeMeasured ? time : 0;
        m_status.databaseSeenAt = m_database.isServingSteadily() ? seenAt : m_status.databaseSeenAt;
        m_status.alertedAt = m_database.isWorkingSteadily() ? seenAt : m_status.alertedAt;
        if (isOnCopy()) // decideCopyRole() sets the rest
            return;
        const bool mayBecomeCandidate =
            m_round.isIncident() && m_database.isFailing() && settings.hasAlerting && m_node.hasUsableCopy() && !m_seen.startFailedAt;
        m_status.copiedAt = mayBecomeCandidate ? epochMillisOf(m_node.header->copiedAt()) : 0;
        m_status.isCandidate = m_status.isSender = false;
        m_status.sources.reset();
    }

    /// An outage of the cluster begins only when no other node does the alerting.
    [[nodiscard]] bool isFailingFor(Millis time) const { return m_database.isFailingFor(time) && m_round.cutOffAt <= m_now - time; }

    [[nodiscard]] bool needsIncident() const
    {
        // A blocked node begins early, so that the copies have the last changes of alerting when outage mode begins.
        const Millis beginsAfter = m_node.settings.beginsAfter;
        const Millis waitingTime = m_database.isBlocked() ? beginsAfter / 2 : beginsAfter - timers::pollsAhead;
        std::vector<PeerStatus> callers;
        for (const auto &[id, caller] : m_node.callers)
            callers.push_back(caller);
        return !m_node.clusterId.isEmpty() && (m_node.mayHaveJoinedOutage || m_node.hasConfirmed.value_or(false) ||
                                               isFailingFor(m_node.hasJoined ? waitingTime : Millis(0)) ||
                                               (m_node.header && mustYield(m_status, callers, m_node.header->cluster.nodes)));
    }

    /// Only once the node knows that no response of its own has paused it.
    void resume()
    {
        m_incident = {};
        if (!m_node.hasConfirmed || !m_database.isServing() || (!m_node.hasJoined && m_database.workingFor() <= timers::maxPeerWait))
            return;
        m_actions.notifyMode = NotifyMode::Normal;
        m_round.mayMissPostedAlerts = false;
    }

    void continueIncident()
    {
        followDatabase();
        const bool isCutOff = m_seen.poll && followPeers();
        steerOwnFeatures(isCutOff);
        if (m_seen.copy)
            m_round = decideCopyRole(m_node, m_seen, m_round, !isCutOff && m_now >= m_incident.defersUntil);
        if (m_seen.hasPeerJournals && m_round.phase >= StoringStates && !m_incident.isYielding)
            m_round.phase = !m_incident.pausedAt ? Normal : m_round.phase == StoringStates ? StoringStates : returnToDatabase();
        m_incident.isWritingBack = m_round.phase == OnCopy || (m_incident.isWritingBack && m_round.phase != AwaitingPeers);
        if (m_seen.poll)
            m_actions.copy = copyAction(isCutOff);
        if (!isOnCopy()) {
            m_incident.copy.reset();
            m_round.phase = m_round.phase == OnCopy ? Waiting : m_round.phase;
        }
    }

    /// Outage mode goes on until the nodes have stored what they evaluated meanwhile. The way back begins only before a poll, so that
    /// either this node sees a sender or the sender sees that this node will notify.
    void followDatabase()
    {
        const bool isWorking = m_node.hasJoined && m_database.isWorking();
        m_actions.rewindsJournal = isWorking && m_round.phase < StoringStates;
        if (!isWorking)
            m_round.phase = m_seen.isOnCopy ? OnCopy : Waiting;
        else if (m_seen.poll)
            return;
        else if (!m_seen.areStatesCurrent(m_database) || (m_seen.isOnCopy && !m_database.isWorkingSteadily()))
            m_round.phase = StoringStates;
        else
            m_round.phase = std::max(m_round.phase, AwaitingSender);
    }

    /// Returns true if this node's database fails, but another node does the alerting.
    bool followPeers()
    {
        const PeerPoll &poll = *m_seen.poll;
        for (const PeerStatus &peer : poll.peers) {
            m_status.databaseSeenAt = std::max(m_status.databaseSeenAt, peer.databaseSeenAt);
            m_status.alertedAt = std::max(m_status.alertedAt, peer.alertedAt > 0 ? peer.alertedAt : peer.databaseSeenAt);
        }
        followCallers(poll);
        const bool isCutOff = m_database.isFailing() && isAlertingElsewhere(poll.announced, poll.peers, m_seen.listed);
        if (isCutOff)
            m_round.cutOffAt = poll.endedAt;
        return isCutOff;
    }

    /// A peer that this node cannot reach may still call it, though not in each round. A node that does not evaluate, or holds alerts back,
    /// must not stay the sender for such a peer.
    void followCallers(const PeerPoll &poll)
    {
        const bool isLastResort = m_status.lacksEvaluation || (m_incident.copy && m_incident.copy->report.isolated);
        std::vector<PeerStatus> known = poll.peers;
        for (const auto &[id, caller] : m_node.callers) {
            if (std::ranges::count(known, id, &PeerStatus::id) == 0)
                known.push_back(caller);
            if (isLastResort && caller.isCandidate && !caller.lacksEvaluation)
                m_incident.defersUntil = poll.endedAt + timers::peerMemory;
        }
        const bool yieldsToPeers = mustYield(poll.announced, poll.peers, m_seen.listed);
        if (!yieldsToPeers && mustYield(poll.announced, known, m_seen.listed))
            m_incident.yieldsUntil = poll.endedAt + timers::peerMemory;
        m_incident.isYielding = m_node.settings.hasAlerting && (yieldsToPeers || poll.endedAt < m_incident.yieldsUntil);
    }

    [[nodiscard]] bool mayUseCopy() const
    {
        constexpr Millis pauseAfterFailure{30'000};
        return m_node.hasUsableCopy() && m_seen.startFailedAt <= m_now - pauseAfterFailure;
    }

    /// Without a copy, a node may not know its peers, and those of earlier releases do not name themselves.
    [[nodiscard]] bool mayAnyNodeUseCopy() const
    {
        return m_seen.isOnCopy || m_seen.poll->any(&PeerStatus::isInOutageMode) ||
               std::ranges::any_of(m_node.callers, [](const auto &caller) { return caller.second.isInOutageMode; }) ||
               (m_database.isLost() && isFailingFor(m_node.settings.beginsAfter) && !mayUseCopy());
    }

    /// A node that still has the database goes on trying until a copy may take over. It may have been paused by its start or by a response.
    void steerOwnFeatures(bool isCutOff)
    {
        const bool isOutage = m_actions.keepsJournal = m_seen.poll && mayAnyNodeUseCopy();
        m_actions.journalsDeliveries =
            isOutage && m_incident.pausedAt && (!m_node.isDelivering || m_incident.pausedAt < m_now - timers::maxFinishingTime);
        if (isOutage || m_database.isLost() || m_node.isPaused) {
            m_actions.notifyMode = NotifyMode::Paused;
            m_actions.decidesAgain = !m_incident.pausedAt;
            m_incident.pausedAt = m_incident.pausedAt.value_or(m_now);
        }
        if (!m_seen.poll)
            return;
        m_round.mayMissPostedAlerts |= isOutage;
        m_incident.suspendsWork = m_database.isBlocked() && (isOutage || isCutOff);
        m_incident.freezesAlerting = m_database.isBlocked() && isOutage && !isCutOff;
    }

    /// The journals of peers that respond are this node's too. For the others it waits, if their heartbeats show that they have one.
    OutagePhase returnToDatabase()
    {
        const bool waitsForPeers = m_database.workingFor() < timers::maxPeerWait;
        if (waitsForPeers && (m_status.isSender || m_seen.poll->any(&PeerStatus::isSender) || !*m_seen.hasPeerJournals))
            return AwaitingSender;
        m_actions.writesBack = !m_seen.isWrittenBack;
        if (m_actions.writesBack)
            return std::max(m_round.phase, WritingBack);
        if (!*m_seen.isWrittenBack && m_database.workingFor() < timers::maxWriteBackTime)
            return WritingBack;
        const auto isAwaited = [&](const ListedNode &node) {
            const bool mayHaveJournal = node.isWritingBack() || (node.hasDatabase && node.url.isEmpty()); // or has not reported yet
            return node.id != m_node.nodeId && mayHaveJournal && std::ranges::count(m_seen.poll->peers, node.id, &PeerStatus::id) == 0;
        };
        return waitsForPeers && std::ranges::any_of(m_seen.listed, isAwaited) ? AwaitingPeers : Normal;
    }

    /// A node does not wait for `outage_after` again if it was in outage mode just before a restart, or if a peer is.
    [[nodiscard]] Copy copyAction(bool isCutOff) const
    {
        if (m_round.phase == Normal || (m_seen.copy && !m_status.isSender && (isCutOff || m_seen.copy->isExpired)))
            return Copy::Stop;
        if (!mayUseCopy())
            return Copy::None;
        if (m_seen.isOnCopy)
            return m_round.phase == OnCopy ? Copy::Refresh : Copy::None;
        const bool hasBegun = m_seen.poll->any(&PeerStatus::isInOutageMode) || m_seen.hasJustUsedCopy;
        const bool isDue = isFailingFor(hasBegun ? timers::outageRound : m_node.settings.beginsAfter);
        return isDue && !isCutOff && !m_node.isEnding ? Copy::Start : Copy::None;
    }

    const NodeObservations &m_node;
    const IncidentObservations &m_seen;
    const DatabaseVerdict &m_database = m_node.database;
    const Millis m_now = m_database.now;
    OutageRound m_round;
    PeerStatus &m_status = m_round.status;
    RoundActions &m_actions = m_round.actions;
    IncidentState &m_incident = m_round.incident;
};

} // namespace

OutageRound decideRound(const NodeObservations &node, const IncidentObservations &seen, const OutageRound &previous)
{
    return RoundDecision(node, seen, previous).take();
}

} // namespace mdash
