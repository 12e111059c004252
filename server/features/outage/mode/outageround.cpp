#include "features/outage/mode/outageround.h"

#include "features/outage/mode/copyrole.h"
#include "features/outage/mode/ownstatus.h"
#include "features/outage/mode/phasefindings.h"
#include "features/outage/peers/outagedecision.h"

namespace mdash {

namespace {

using CopyAction = RoundActions::Copy;

/// A node that starts knows from its copy when the cluster last had the database. What it knew of another cluster no longer counts.
void followCluster(OutageRound &round, const NodeObservations &node)
{
    if (round.status.clusterId.isEmpty() && node.header) {
        round.status.alertedAt = node.header->cluster.time;
        round.status.databaseSeenAt = epochMillisOf(std::max(node.header->copiedAt(), node.databaseSeenAt));
    }
    if (round.status.clusterId == node.clusterId)
        return;
    round.status.clusterId = node.clusterId;
    round.phase = nextPhase(round.phase, PhaseFinding::NotJoined, false);
    round.incident = {};
}

/// A peer that this node cannot reach may still call it, though not in each round. A node that does not evaluate, or holds alerts back,
/// must not stay the sender for such a peer.
void followCallers(IncidentState &incident, const NodeObservations &node, const std::vector<ListedNode> &listed, const PeerPoll &poll)
{
    const bool isLastResort = node.lacksEvaluation() || (incident.copy && incident.copy->report.isolated);
    std::vector<PeerStatus> known = poll.peers;
    for (const auto &[id, caller] : node.callers) {
        if (std::ranges::count(known, id, &PeerStatus::id) == 0)
            known.push_back(caller);
        if (isLastResort && caller.isCandidate && !caller.lacksEvaluation)
            incident.defersUntil = poll.endedAt + timers::peerMemory;
    }
    const bool yieldsToPeers = mustYield(poll.announced, poll.peers, listed);
    if (!yieldsToPeers && mustYield(poll.announced, known, listed))
        incident.yieldsUntil = poll.endedAt + timers::peerMemory;
    incident.isYielding = node.settings.hasAlerting && (yieldsToPeers || poll.endedAt < incident.yieldsUntil);
}

/// Its database fails, but another node does the alerting.
bool isNodeCutOff(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll)
{
    return node.database.isFailing() && isAlertingElsewhere(poll.announced, poll.peers, seen.listed);
}

bool mayUseCopy(const NodeObservations &node, const IncidentObservations &seen)
{
    constexpr Millis pauseAfterFailure{30'000};
    return node.hasUsableCopy() && (!seen.startFailedAt || node.database.now - *seen.startFailedAt >= pauseAfterFailure);
}

bool mayAnyNodeUseCopy(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll, std::optional<Millis> cutOffAt)
{
    const auto isOnCopy = [](const auto &caller) { return caller.second.isInOutageMode; };
    if (seen.isOnCopy || poll.any(&PeerStatus::isInOutageMode) || std::ranges::any_of(node.callers, isOnCopy))
        return true;
    // A node without a copy may not know its peers, so it assumes that they have begun when it would have.
    return node.database.isLost() && isClusterFailingFor(node.settings.beginsAfter, node.database, cutOffAt) && !mayUseCopy(node, seen);
}

/// A node that still has the database goes on trying until a copy may take over. Its start or one of its responses may have paused it.
void pauseOwnFeatures(OutageRound &round, const NodeObservations &node, bool isOutage)
{
    if (!isOutage && !node.database.isLost() && !node.isPaused)
        return;
    round.actions.notifyMode = NotifyMode::Paused;
    round.actions.decidesAgain = !round.incident.pausedAt;
    round.incident.pausedAt = round.incident.pausedAt.value_or(node.database.now);
}

void followPoll(OutageRound &round, const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll)
{
    for (const PeerStatus &peer : poll.peers) {
        round.status.databaseSeenAt = std::max(round.status.databaseSeenAt, peer.databaseSeenAt);
        round.status.alertedAt = std::max(round.status.alertedAt, peer.alertedAt > 0 ? peer.alertedAt : peer.databaseSeenAt);
    }
    followCallers(round.incident, node, seen.listed, poll);
    const bool isCutOff = isNodeCutOff(node, seen, poll);
    if (isCutOff)
        round.cutOffAt = poll.endedAt;

    const bool isOutage = mayAnyNodeUseCopy(node, seen, poll, round.cutOffAt);
    const std::optional<Millis> pausedAt = round.incident.pausedAt; // deliveries can be counted only after an earlier decision's pause
    round.actions.keepsJournal = isOutage;
    round.actions.journalsDeliveries =
        isOutage && pausedAt && (!node.isDelivering || node.database.now - *pausedAt > timers::maxFinishingTime);
    pauseOwnFeatures(round, node, isOutage);
    round.mayMissPostedAlerts |= isOutage;
    round.incident.suspendsWork = node.database.isBlocked() && (isOutage || isCutOff);
    round.incident.freezesAlerting = node.database.isBlocked() && isOutage && !isCutOff;
}

void advancePhase(OutageRound &round, const NodeObservations &node, PhaseFinding finding, bool staysOnCopy)
{
    round.actions.rewindsJournal = node.hasWorkingDatabase() && !isOnWayBack(round.phase);
    round.actions.writesBack = finding == PhaseFinding::JournalDue;
    round.phase = nextPhase(round.phase, finding, staysOnCopy);
    if (round.phase == OutagePhase::OnCopy || round.phase == OutagePhase::AwaitingPeers)
        round.incident.isWritingBack = round.phase == OutagePhase::OnCopy;
    if (!staysOnCopy)
        round.incident.copy.reset();
}

CopyAction startOrRefreshCopy(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll,
                              const OutageRound &round)
{
    if (!mayUseCopy(node, seen))
        return CopyAction::None;
    if (seen.isOnCopy)
        return round.phase == OutagePhase::OnCopy ? CopyAction::Refresh : CopyAction::None;
    if (isNodeCutOff(node, seen, poll) || node.isEnding)
        return CopyAction::None;
    // A node does not wait for `outage_after` again if a peer is in outage mode, or if it was itself just before a restart.
    const bool hasBegun = poll.any(&PeerStatus::isInOutageMode) || seen.hasJustUsedCopy;
    const Millis wait = hasBegun ? timers::outageRound : node.settings.beginsAfter;
    return isClusterFailingFor(wait, node.database, round.cutOffAt) ? CopyAction::Start : CopyAction::None;
}

void resumeOwnFeatures(OutageRound &round, const NodeObservations &node)
{
    round.incident = {};
    if (!node.hasConfirmed.has_value()) // it may just have told a peer that it has paused
        return;
    if (!node.database.isServing() || (!node.hasJoined && node.database.workingFor() <= timers::maxPeerWait))
        return;
    round.actions.notifyMode = NotifyMode::Normal;
    round.mayMissPostedAlerts = false;
}

OutageRound concluded(OutageRound round, const NodeObservations &node, const IncidentObservations &seen)
{
    if (!round.isIncident())
        resumeOwnFeatures(round, node);
    round.status = ownStatus(node, seen, round);
    return round;
}

} // namespace

OutageRound decideBeforePoll(const NodeObservations &node, const IncidentObservations &seen, OutageRound round)
{
    round.actions = {};
    followCluster(round, node);
    if (!round.isIncident())
        round.phase = nextPhase(round.phase, findIncident(node, ownStatus(node, seen, round), round.cutOffAt), false);
    if (round.isIncident()) {
        pauseOwnFeatures(round, node, false);
        // The way back begins only here, so that either this node's poll sees a sender, or the sender sees that this node will notify.
        advancePhase(round, node, findDatabaseState(node, seen), seen.isOnCopy);
    }
    return concluded(std::move(round), node, seen);
}

OutageRound decideAfterPoll(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll, OutageRound round)
{
    round.actions = {};
    followPoll(round, node, seen, poll);
    advancePhase(round, node, node.hasWorkingDatabase() ? PhaseFinding::Nothing : PhaseFinding::DatabaseFails, seen.isOnCopy);
    round.actions.copy = startOrRefreshCopy(node, seen, poll, round);
    return concluded(std::move(round), node, seen);
}

OutageRound decideAfterExchange(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll,
                                const JournalExchange &exchange, OutageRound round)
{
    round.actions = {};
    if (!round.isIncident()) // an earlier decision of this round has ended it
        return concluded(std::move(round), node, seen);
    followPoll(round, node, seen, poll);
    const bool isCutOff = isNodeCutOff(node, seen, poll);
    if (exchange.copy)
        decideCopyRole(round, node, seen, {poll, *exchange.copy, !isCutOff && node.database.now >= round.incident.defersUntil});

    // The sender keeps its copy until its attempts have ended.
    const bool givesUpCopy = exchange.copy && !round.status.isSender && (isCutOff || exchange.copy->isExpired);
    advancePhase(round, node, findWayBack(node, seen, poll, exchange, round), seen.isOnCopy && !givesUpCopy);
    if (givesUpCopy || !round.isIncident())
        round.actions.copy = CopyAction::Stop;
    return concluded(std::move(round), node, seen);
}

} // namespace mdash
