#pragma once

#include "features/outage/copy/clusterfacts.h"
#include "features/outage/peers/peerstatus.h"
#include "platform/cluster/outagecontrol.h"

#include <QStringList>

namespace mdash {

/// What a node in outage mode knows after a poll.
struct OutageView
{
    PeerStatus self; // as its peers could see it before the poll began
    std::vector<PeerStatus> peers{};
    QStringList runningNodes{}; // their ids, according to the copy
    bool reachesLoadBalancer = false;
    bool isSending = false; // attempts are in progress
    bool isCurrent = true; // the peers' journals are applied
};

struct OutageDecision
{
    bool wantsToSend = false; // the next PeerStatus::isSender, once no attempt is in progress
    NotifyMode mode = NotifyMode::Paused;
    bool isIsolated = false;
    bool hasMajority = false; // of the running nodes confirm the outage, and none contradicts
    QString sender{}; // its name
};

/// Pure. A node sends only if it announced that before the poll, and the poll found no other sender. Of two connected nodes, at least one
/// therefore sees the other.
[[nodiscard]] OutageDecision decideOutage(const OutageView &view);

/// Whether another node does the alerting through the database. A peer's response counts before its heartbeat in @p listed.
[[nodiscard]] bool isAlertingElsewhere(const PeerStatus &self, const std::vector<PeerStatus> &peers, const std::vector<ListedNode> &listed);
/// Whether @p self must leave the notifications to the copies of @p peers, because it has the database but no node with it evaluates rules.
[[nodiscard]] bool mustYield(const PeerStatus &self, const std::vector<PeerStatus> &peers, const std::vector<ListedNode> &listed);

} // namespace mdash
