#pragma once

#include "runtime/features.h"
#include "runtime/nodeoptions.h"

namespace mdash {

using CommandWork = std::function<Result<void>(WorkerFeatureParts &, Database &)>;

/// Runs @p work on a worker of a node that is never started and joins no cluster; nodes may run meanwhile. Fails before that unless the
/// schema is this release's, the secret key the cluster's, and @p orgId there (unset: any organisation).
[[nodiscard]] Result<void> runOnCommandNode(const NodeOptions &options, OrgId orgId, const CommandWork &work);

} // namespace mdash
