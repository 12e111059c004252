#pragma once

#include "platform/cluster/finding.h"
#include "platform/cluster/nodesstore.h"

namespace mdash {

/// Checks the other nodes on each heartbeat. Marks nodes without a heartbeat as gone, records raised and cleared cluster warnings, and logs
/// both. @p self is this node's name.
Result<std::pair<ClusterState, std::vector<Finding>>> watchCluster(NodesStore &store, const QString &self);

} // namespace mdash
