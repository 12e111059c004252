#include "features/outage/mode/copyrole.h"

#include "features/outage/peers/outagedecision.h"

namespace mdash {

namespace {

PeerStatus withCandidacy(PeerStatus status, const NodeObservations &node, const CopyObservations &copy, bool maySend)
{
    constexpr qint64 lastResort = 1'000'000;
    status.faults = copy.faults.value_or(0) + (node.state == NodeState::Draining ? lastResort : 0) +
                    (node.settings.evaluates && copy.canStore ? 0 : 2 * lastResort);
    status.isCandidate = node.settings.hasAlerting && maySend && copy.followsJournal && copy.hasBeenCurrent && copy.faults &&
                         !copy.isExpired && !node.isEnding;
    status.copiedAt = status.isCandidate ? epochMillisOf(copy.completeUntil) : 0;
    status.sources = copy.sources;
    status.shards = copy.shards;
    return status;
}

CopyAccess accessOf(const NodeObservations &node, const CopyStep &step, const CopyAccess &left, const PeerStatus &self, bool isConfirmed)
{
    const CopyObservations &copy = step.copy;
    const bool isRecent = fromEpochMillis(self.databaseSeenAt) - copy.copiedAt <= timers::maxCopyLag;
    const bool canFollowPeers = copy.canStore || step.poll.peers.empty(); // their sign-outs and silences
    const bool admitsUsers =
        canFollowPeers && isConfirmed && copy.hasBeenCurrent && isRecent && copy.age < node.settings.readLimit && !copy.areReadsEnded;
    const bool hasAlerts = copy.hasBeenCurrent && copy.canStore && !left.postedAlerts;
    const bool knowsRevocations = !node.database.isServing() || copy.age <= timers::maxCopyLag;
    const auto takesPosts = [](const PeerStatus &peer) { return peer.hasDatabase && !peer.isBlocked; };
    return {.reads = admitsUsers && node.settings.servesStale && !left.reads,
            .silences = admitsUsers && copy.canStore && !left.silences,
            .postedAlerts = hasAlerts && knowsRevocations && !step.poll.any(takesPosts),
            .alertStates = hasAlerts && node.database.isServing(),
            .signIns = admitsUsers && node.settings.servesStale && copy.canStore && !left.silences,
            .confirmedUntil = step.poll.beganAt + timers::stuckRound};
}

} // namespace

bool allowsSending(NotifyMode mode)
{
    return mode == NotifyMode::Sender || mode == NotifyMode::Isolated;
}

void decideCopyRole(OutageRound &round, const NodeObservations &node, const IncidentObservations &seen, const CopyStep &step)
{
    const CopyObservations &copy = step.copy;
    const CopyRole before = round.incident.copy.value_or(CopyRole());
    round.status = withCandidacy(round.status, node, copy, step.maySend);
    PeerStatus &status = round.status;
    PeerStatus announced = withCandidacy(step.poll.announced, node, copy, step.maySend);
    announced.isSender &= status.isSender;
    const OutageDecision decision = decideOutage({.self = announced,
                                                  .peers = step.poll.peers,
                                                  .runningNodes = copy.runningNodes,
                                                  .reachesLoadBalancer = step.poll.reachesLoadBalancer,
                                                  .isSending = announced.isSender && seen.isCopyDelivering,
                                                  .isCurrent = copy.isCurrent});
    const bool stopsSending = allowsSending(before.notifyMode) && !allowsSending(decision.mode);
    round.actions.decidesAgain |= stopsSending;
    status.isSender = decision.wantsToSend || (status.isSender && (seen.isCopyDelivering || stopsSending));

    const bool isConfirmed = decision.hasMajority || copy.isAuthorised;
    const CopyAccess &left = seen.leftToDatabase, access = accessOf(node, step, left, status, isConfirmed);
    round.incident.copy = {.notifyMode = decision.mode,
                           .notifiesUntil = step.poll.beganAt + timers::sendPermit,
                           .access = access,
                           .mayMissPostedAlerts = !decision.hasMajority || !access.postedAlerts,
                           .wasConfirmed = before.wasConfirmed || isConfirmed,
                           .report = {.since = copy.since,
                                      .reads = access.reads || left.reads,
                                      .silences = access.silences || left.silences,
                                      .sends = copy.canStore && allowsSending(decision.mode),
                                      .isolated = decision.isIsolated,
                                      .sender = copy.canStore || decision.sender != status.name ? decision.sender : QString(),
                                      .authorised = copy.isAuthorised,
                                      .alertingOnly = node.database.isServing() && left.silences}};
}

} // namespace mdash
