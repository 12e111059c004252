#pragma once

#include "api/clustertasks.h"
#include "base/clock.h"
#include "features/maintenance/restart/restartcheck.h"
#include "platform/cluster/clusterstate.h"

namespace mdash {

// The decisions during a rolling restart, without effects. README.md describes the protocol.

[[nodiscard]] Result<void> requireOtherReadyNode(const ClusterState &cluster, const RestartStep &step);
[[nodiscard]] UserText restartRefusal(const QString &node, const UserText &reason);
[[nodiscard]] RestartStep withPlan(RestartStep step, const NodeRestartPlan &plan);
/// Fails unless the plan that the node has made at its turn is still the accepted one.
[[nodiscard]] Result<RestartStep> recheckRestart(const RestartStep &step, const NodeRestartPlan &plan);

/// What the node whose turn it is knows about itself.
struct RestartingNode
{
    Millis drainDelay{};
    bool isConfigurationChecked = false;
    bool isDrainedByTask = false;
    PublicReach reach{}; // since the present phase began
};

/// Fails if the restart must stop. Every node watches this. @p since is when the phase of @p step began.
[[nodiscard]] Result<void> superviseRestart(const RestartStep &step, qint64 since, const ClusterState &cluster);
/// The step in its next phase, or unchanged while it waits. Fails if the restart must stop.
[[nodiscard]] Result<RestartStep> advanceRestart(RestartStep step, qint64 since, const ClusterState &cluster, const RestartingNode &self);

} // namespace mdash
