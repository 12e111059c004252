#include "features/outage/peers/outagedecision.h"

#include <algorithm>

namespace mdash {

namespace {

/// The candidate with the fewest faults. Among equals the sender stays, because each change is a pause.
const PeerStatus *bestCandidate(const std::vector<PeerStatus> &nodes, bool countsFaults)
{
    const qint64 newestCopy = std::ranges::max(nodes, {}, &PeerStatus::copiedAt).copiedAt;
    const auto rank = [&](const PeerStatus &node) { return std::tuple(countsFaults ? node.faults : 0, !node.isSender, node.id); };
    const PeerStatus *best = nullptr;
    for (const PeerStatus &node : nodes) {
        if (node.isCandidate && node.copiedAt >= newestCopy - maxCopyLag.count() && (!best || rank(node) < rank(*best)))
            best = &node;
    }
    return best;
}

} // namespace

OutageDecision decideOutage(const OutageView &view)
{
    std::vector<PeerStatus> nodes = view.peers;
    nodes.push_back(view.self);
    const auto other = std::ranges::find_if(view.peers, &PeerStatus::isSender);
    const bool hasOtherSender = other != view.peers.end();
    const bool isOnlyNode = view.runningNodes == QStringList{view.self.id};
    const auto confirms = [&](const PeerStatus &node) { return node.hasLostDatabase && view.runningNodes.contains(node.id); };

    OutageDecision decision;
    decision.isIsolated = !isOnlyNode && !view.reachesBalancer && std::ranges::all_of(view.peers, &PeerStatus::isOverdue);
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
