#pragma once

#include "features/maintenance/restart/restartcheck.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// How the program at @p programPath would start with @p options.
[[nodiscard]] Result<StartDescription> describeStart(const NodeOptions &options, const QString &programPath);
/// Without the functions that act on the node. @p options must outlive it.
[[nodiscard]] RestartHost restartHostOf(const NodeOptions &options);
/// Tells the job why this process gives up, if the database can be reached.
void recordFailedRestart(const NodeOptions &options, const Error &error);

} // namespace mdash
