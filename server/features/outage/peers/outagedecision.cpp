#include "features/outage/peers/outagedecision.h"

#include "platform/cluster/outagetimers.h"

#include <algorithm>

namespace mdash {

namespace {

/// The candidate with the fewest faults. Among equals the sender stays, because each change is a pause.
const PeerStatus *bestCandidate(const std::vector<PeerStatus> &nodes, bool countsFaults)
{
    const auto freshness = [](const PeerStatus &node) { return std::pair(node.copiedAt > 0 && !node.lacksEvaluation, node.copiedAt); };
    const qint64 newestCopy = std::ranges::max(nodes, {}, freshness).copiedAt;
    const auto rank = [&](const PeerStatus &node) { return std::tuple(countsFaults ? node.faults : 0, !node.isSender, node.id); };
    const PeerStatus *best = nullptr;
    for (const PeerStatus &node : nodes) {
        if (node.isCandidate && node.copiedAt >= newestCopy - timers::maxCopyLag.count() && (!best || rank(node) < rank(*best)))
            best = &node;
    }
    return best;
}

bool isListedAsAlerting(const PeerStatus &self, const std::vector<PeerStatus> &peers, const std::vector<ListedNode> &listed)
{
    return std::ranges::any_of(listed, [&](const ListedNode &node) {
        return node.isAlerting && node.id != self.id && std::ranges::count(peers, node.id, &PeerStatus::id) == 0;
    });
}

} // namespace

bool isAlertingElsewhere(const PeerStatus &self, const std::vector<PeerStatus> &peers, const std::vector<ListedNode> &listed)
{
    return std::ranges::any_of(peers, &PeerStatus::notifiesNormally) || isListedAsAlerting(self, peers, listed);
}

bool mustYield(const PeerStatus &self, const std::vector<PeerStatus> &peers, const std::vector<ListedNode> &listed)
{
    const auto isHindered = [](const PeerStatus &peer) { return peer.hasLostDatabase || peer.isBlocked; };
    const auto needsCopy = [&](const PeerStatus &peer) { return !peer.lacksEvaluation && isHindered(peer) && peer.copiedAt > 0; };
    const auto usesDatabase = [&](const PeerStatus &peer) { return !peer.lacksEvaluation && peer.hasDatabase && !isHindered(peer); };
    return self.lacksEvaluation && self.hasDatabase && std::ranges::any_of(peers, needsCopy) && std::ranges::none_of(peers, usesDatabase) &&
           !isListedAsAlerting(self, peers, listed);
}

OutageDecision decideOutage(const OutageView &view)
{
    std::vector<PeerStatus> nodes = view.peers;
    nodes.push_back(view.self);
    const auto other = std::ranges::find_if(view.peers, &PeerStatus::isSender);
    const bool hasOtherSender = other != view.peers.end();
    const bool isOnlyNode = view.runningNodes == QStringList{view.self.id};
    const auto confirms = [&](const PeerStatus &node) { return node.hasLostDatabase && view.runningNodes.contains(node.id); };

    OutageDecision decision;
    decision.isIsolated = !isOnlyNode && !view.reachesLoadBalancer && std::ranges::all_of(view.peers, &PeerStatus::isOverdue);
    decision.hasMajority =
        2 * std::ranges::count_if(nodes, confirms) > view.runningNodes.size() && std::ranges::none_of(nodes, &PeerStatus::hasDatabase);
    // A sender does not give way to a better node in the middle of an attempt, which would keep all notifications waiting for it.
    const bool isBest = bestCandidate(nodes, hasOtherSender || !view.isSending) == &nodes.back();
    decision.wantsToSend = isBest && (view.self.isSender || !hasOtherSender) && std::ranges::none_of(nodes, &PeerStatus::notifiesNormally);
    if (hasOtherSender) {
        decision.sender = other->name;
        decision.mode = other->isOverdue || view.self.isSender ? NotifyMode::Paused : NotifyMode::Standby;
    } else if (decision.wantsToSend && view.self.isSender && view.isCurrent && std::ranges::none_of(nodes, &PeerStatus::isFinishing)) {
        decision.sender = view.self.name;
        decision.mode = decision.isIsolated ? NotifyMode::Isolated : NotifyMode::Sender;
    }
    return decision;
}

} // namespace mdash
