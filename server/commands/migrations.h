#pragma once

#include "runtime/nodeoptions.h"

#include <QStringList>

namespace mdash {

/// `migrate`: brings the schema to this release, waiting for a node that does so already.
[[nodiscard]] Result<void> migrateNow(const NodeOptions &options, const QString &by, bool acceptsChanges);
/// `migrate --dry-run`: the steps that did not run yet, one line each. Those that migrateNow() leaves to the nodes say when they run.
[[nodiscard]] Result<QStringList> pendingSteps(const NodeOptions &options);

/// Implements the database migration command. Prints its progress and result.
[[nodiscard]] Result<void> migrateDatabase(const NodeOptions &options, const Secret &url, const QString &by, bool isDryRun);

} // namespace mdash
