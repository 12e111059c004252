#pragma once

#include "runtime/nodefeatures.h"

namespace mdash {

/// Brings the schema to this program's release, or waits @p patience for the node that does, and lets the features put into it what
/// they need. Tells `node.health` how far it is. @p nodeId is this node's.
/// Calls @p onMigration while steps run, here or on another node.
[[nodiscard]] Result<void> prepareSchema(NodeBase &node, NodeFeatures &features, const QString &nodeId, std::chrono::seconds patience,
                                         Database &database, const std::function<void()> &onMigration);

} // namespace mdash
