#pragma once

#include "commands/checkconfig.h"
#include "features/maintenance/restart/restartcheck.h"

namespace mdash {

/// The output of `check-config --json`.
[[nodiscard]] Result<QString> configReportJson(const NodeOptions &options, const ConfigReport &report);
/// Without the functions that act on the node. @p options must outlive it.
[[nodiscard]] RestartHost restartHostOf(const NodeOptions &options);
/// Tells the job why this process gives up, if the database can be reached.
void recordFailedRestart(const NodeOptions &options, const Error &error);

} // namespace mdash
