#pragma once

#include "platform/cluster/clusterstate.h"

namespace mdash {

/// Fields of a heartbeat: what the node's settings let it do while it is ready. A node that omits one is assumed to do it.
inline constexpr char evaluatesField[] = "evaluates", notifiesField[] = "notifies";

/// The ids of the nodes that do each kind of work.
struct LossPrediction
{
    QStringList serving, evaluating, sending;
};

/// Who still works once the nodes @p lostIds are gone or drained. Pure.
[[nodiscard]] LossPrediction predictLoss(const ClusterState &cluster, const QStringList &lostIds = {});
/// The work that @p node can do, and that no other node would take over. Empty if there is none.
[[nodiscard]] UserText consequenceOfLosing(const ClusterState &cluster, const ClusterNode &node);
[[nodiscard]] bool canEvaluate(const ClusterNode &node);

} // namespace mdash
