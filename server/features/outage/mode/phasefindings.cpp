#include "features/outage/mode/phasefindings.h"

#include "features/outage/peers/outagedecision.h"

namespace mdash {

namespace {

/// How long the database must fail before the node begins to poll.
Millis timeBeforeIncident(const NodeObservations &node)
{
    if (!node.hasJoined) // it may be starting in the middle of an outage
        return Millis(0);
    if (node.database.isBlocked()) // early, so that the copies have the last changes of alerting when outage mode begins
        return node.settings.beginsAfter / 2;
    return node.settings.beginsAfter - timers::pollsAhead;
}

bool needsIncident(const NodeObservations &node, const PeerStatus &self, std::optional<Millis> cutOffAt)
{
    if (node.clusterId.isEmpty()) // it knows no peers, and has no copy
        return false;
    if (node.mayHaveJoinedOutage || node.hasConfirmed.value_or(false)) // a peer may be sending
        return true;
    if (isClusterFailingFor(timeBeforeIncident(node), node.database, cutOffAt))
        return true;
    std::vector<PeerStatus> callers;
    for (const auto &[id, caller] : node.callers)
        callers.push_back(caller);
    return node.header && mustYield(self, callers, node.header->cluster.nodes);
}

/// The journals of peers that respond are part of this node's. Of the others, only the heartbeats tell.
bool mayUnreachedPeerHaveJournal(const NodeObservations &node, const std::vector<ListedNode> &listed, const PeerPoll &poll)
{
    return std::ranges::any_of(listed, [&](const ListedNode &other) {
        const bool hasNotReported = other.hasDatabase && other.url.isEmpty();
        return other.id != node.nodeId && (other.isWritingBack() || hasNotReported) &&
               std::ranges::count(poll.peers, other.id, &PeerStatus::id) == 0;
    });
}

} // namespace

bool isClusterFailingFor(Millis time, const DatabaseVerdict &database, std::optional<Millis> cutOffAt)
{
    return database.isFailingFor(time) && (!cutOffAt || database.now - *cutOffAt >= time);
}

PhaseFinding findIncident(const NodeObservations &node, const PeerStatus &self, std::optional<Millis> cutOffAt)
{
    if (needsIncident(node, self, cutOffAt))
        return PhaseFinding::DatabaseFails;
    return node.hasJoined ? PhaseFinding::Healthy : PhaseFinding::NotJoined;
}

PhaseFinding findDatabaseState(const NodeObservations &node, const IncidentObservations &seen)
{
    if (!node.hasWorkingDatabase())
        return PhaseFinding::DatabaseFails;
    // Outage mode goes on until the nodes have stored what they evaluated meanwhile, and the database has proved itself.
    if (!seen.areStatesCurrent(node.database) || (seen.isOnCopy && !node.database.isWorkingSteadily()))
        return PhaseFinding::StatesOutdated;
    return PhaseFinding::StatesStored;
}

PhaseFinding findWayBack(const NodeObservations &node, const IncidentObservations &seen, const PeerPoll &poll,
                         const JournalExchange &exchange, const OutageRound &round)
{
    using WriteBack = JournalExchange::WriteBack;
    if (!node.hasWorkingDatabase())
        return PhaseFinding::DatabaseFails;
    if (!isOnWayBack(round.phase) || round.incident.isYielding)
        return PhaseFinding::Nothing;
    if (!round.incident.pausedAt) // it never stopped notifying, so there is nothing to take over
        return PhaseFinding::Healthy;
    if (round.phase == OutagePhase::StoringStates) // only the next round's first decision ends that phase
        return PhaseFinding::Nothing;

    // Each wait has a limit, because a duplicate is better than silence.
    const Millis workingFor = node.database.workingFor();
    const bool waitsForPeers = workingFor < timers::maxPeerWait;
    if (waitsForPeers && (round.status.isSender || poll.any(&PeerStatus::isSender) || !exchange.hasPeerJournals))
        return PhaseFinding::SenderActive;
    if (exchange.writeBack == WriteBack::NotTried)
        return PhaseFinding::JournalDue;
    if (exchange.writeBack == WriteBack::Failed && workingFor < timers::maxWriteBackTime)
        return PhaseFinding::WriteBackFailed;
    if (waitsForPeers && mayUnreachedPeerHaveJournal(node, seen.listed, poll))
        return PhaseFinding::PeersWritingBack;
    return PhaseFinding::Healthy;
}

} // namespace mdash
