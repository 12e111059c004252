#pragma once

#include "api/clustertasks.h"
#include "api/restartplan.h"
#include "base/error.h"
#include "platform/cluster/clusterstate.h"
#include "platform/storage/connectionusage.h"

namespace mdash {

// The decisions before a restart, without effects. README.md describes the protocol.

/// Heartbeat fields: the node can restart itself, and it can check that in advance.
inline constexpr std::string_view restartableField = "restartable", plansRestartField = "plansRestart";

/// The node @p nodeId, or all if that is empty. Fails if the restart could not finish.
[[nodiscard]] Result<std::vector<ClusterNode>> nodesToRestart(const ClusterState &cluster, const QString &nodeId);
[[nodiscard]] bool plansOwnRestart(const ClusterNode &node);
/// @p checks has the plans of those @p nodes that have responded, by id.
[[nodiscard]] RestartPlan restartPlanOf(const ClusterState &cluster, const std::vector<ClusterNode> &nodes,
                                        const std::map<QString, NodeRestartPlan> &checks, std::optional<ConnectionLimit> connections = {});
/// Has a message if a node is refused. Fails with Conflict unless @p confirmed is the plan's id, or is empty for a plan without risks.
[[nodiscard]] Result<TaskDetail> restartTaskOf(const ClusterState &cluster, const RestartPlan &plan, const QString &confirmed);

} // namespace mdash
