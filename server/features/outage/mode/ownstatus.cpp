#include "features/outage/mode/ownstatus.h"

namespace mdash {

namespace {

PeerStatus withDatabaseState(PeerStatus status, const NodeObservations &node)
{
    const DatabaseVerdict &database = node.database;
    status.hasLostDatabase = database.isLost() || (status.isInOutageMode && !database.isServingSteadily());
    status.hasDatabase = database.isServing() && !status.hasLostDatabase;
    status.isBlocked = database.isBlocked() && !status.hasLostDatabase;

    const qint64 time = epochMillisOf(node.time), seenAt = time - node.verdictAge.count();
    status.databaseTime = (database.isServingSteadily() || database.isLost()) && node.isTimeMeasured ? time : 0;
    if (database.isServingSteadily())
        status.databaseSeenAt = seenAt;
    if (database.isWorkingSteadily())
        status.alertedAt = seenAt;
    return status;
}

/// A paused node announces its return before it notifies, so that the sender stops first.
bool announcesNotifications(const NodeObservations &node, const OutageRound &round)
{
    if (!node.database.isWorking() || node.isWorkFailing || !node.settings.hasAlerting || node.state != NodeState::Ready)
        return false;
    if (round.incident.isYielding)
        return false;
    return !round.incident.pausedAt || (isOnWayBack(round.phase) && round.phase != OutagePhase::StoringStates);
}

} // namespace

PeerStatus ownStatus(const NodeObservations &node, const IncidentObservations &seen, const OutageRound &round)
{
    PeerStatus status = round.status;
    status.id = node.nodeId;
    status.name = node.settings.nodeName;
    status.url = node.url;
    status.isInOutageMode = seen.isOnCopy && round.actions.copy != RoundActions::Copy::Stop;
    status = withDatabaseState(std::move(status), node);
    status.lacksEvaluation = node.lacksEvaluation();
    status.notifiesNormally = announcesNotifications(node, round);
    const bool mayHaveAttempts = node.database.isFailing() || node.isWorkFailing || round.incident.pausedAt; // one can outlast the fault
    status.isFinishing = mayHaveAttempts && !node.clusterId.isEmpty() && !seen.hasJournalledDeliveries;
    if (status.isInOutageMode)
        return status;

    const bool mayBecomeCandidate =
        round.isIncident() && node.database.isFailing() && node.settings.hasAlerting && node.hasUsableCopy() && !seen.startFailedAt;
    status.copiedAt = mayBecomeCandidate ? epochMillisOf(node.header->copiedAt()) : 0;
    status.isCandidate = status.isSender = false;
    status.sources.reset();
    return status;
}

} // namespace mdash
