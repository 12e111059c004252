#pragma once

#include "platform/cluster/nodesstore.h"

namespace mdash {

// Containers are replaced by new nodes with other names and ids. These functions tell that from a failure.

/// The node's last heartbeat has this field, and it is true.
[[nodiscard]] bool reportsFlag(const ClusterNode &node, std::string_view flag);
/// The node's last heartbeat said that it was asked to exit.
[[nodiscard]] bool isShuttingDown(const ClusterNode &node);
/// The node's provisioning files have just changed, so they may differ from those of the other nodes.
[[nodiscard]] bool hasSettlingFiles(const ClusterNode &node);

/// See ClusterState::absent.
[[nodiscard]] std::vector<ClusterNode> absentNodes(const ClusterState &state, const std::vector<NodesStore::Arrival> &arrivals);

/// Removes the nodes that were replaced, and those that stopped on request over ten minutes ago.
/// Each of @p arrivals, oldest first, replaces at most one node whose last heartbeat came before it.
void removeRetiredNodes(ClusterState &state, const std::vector<NodesStore::Arrival> &arrivals);
/// The same, with the arrivals in @p store. Also sets ClusterState::absent.
[[nodiscard]] Result<ClusterState> withoutRetiredNodes(ClusterState state, NodesStore &store);

} // namespace mdash
