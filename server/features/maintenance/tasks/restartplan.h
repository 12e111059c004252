#pragma once

#include "api/clustertasks.h"
#include "base/clock.h"
#include "base/error.h"
#include "platform/cluster/clusterstate.h"

namespace mdash {

// The decisions of a rolling restart, without effects. README.md describes the protocol.

/// The heartbeat field of a node that can take part.
inline constexpr std::string_view restartableField = "restartable";

/// Fails with Conflict if the restart could not finish.
[[nodiscard]] Result<std::vector<RestartStep>> planRestart(const ClusterState &cluster);

/// What the node whose turn it is knows about itself.
struct RestartingNode
{
    Millis drainDelay{};
    bool isConfigurationChecked = false;
    bool isDrainedByTask = false;
};

/// Fails if the restart must stop. Every node watches this. @p since is when the phase of @p step began.
[[nodiscard]] Result<void> superviseRestart(const RestartStep &step, qint64 since, const ClusterState &cluster);
/// The step in its next phase, or unchanged while it waits. Fails if the restart must stop.
[[nodiscard]] Result<RestartStep> advanceRestart(RestartStep step, qint64 since, const ClusterState &cluster, const RestartingNode &self);

} // namespace mdash
