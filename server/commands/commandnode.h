#pragma once

#include "runtime/features.h"
#include "runtime/nodeoptions.h"

namespace mdash {

using CommandWork = std::function<Result<void>(WorkerFeatureParts &, Database &)>;

/// Runs @p work on a worker of a node that is never started and joins no cluster. Other nodes may be running. Fails before that unless the
/// schema matches this release, the secret key matches the cluster's, and @p orgId exists (if unset, any organisation).
[[nodiscard]] Result<void> runOnCommandNode(const NodeOptions &options, OrgId orgId, const CommandWork &work);

/// The same, but first does what the first start of a node does: creates the schema, the main organisation and the administrator.
/// Sets @p passwordNotice if it has generated a password.
[[nodiscard]] Result<void> runOnNewCommandNode(const NodeOptions &options, const CommandWork &work, QString &passwordNotice);

} // namespace mdash
