#pragma once

#include "platform/cluster/finding.h"
#include "platform/storage/database.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// Of the failure that a start ends with on a database that was left.
inline const QString databaseLeft = QStringLiteral("database.left");

/// @p options with the database that theirs was moved to, if it was. One that cannot be reached counts as not moved.
[[nodiscard]] Result<NodeOptions> followMoves(NodeOptions options);

/// Fails if no node may serve from @p database: it was left, or is not filled yet. Ends the move that @p options have followed.
[[nodiscard]] Result<void> expectServable(Database &database, const NodeOptions &options);

/// For a node that has followed a move.
[[nodiscard]] Finding outdatedDatabaseSetting();

/// The command `move`: prints its progress and what came of it.
[[nodiscard]] Result<void> moveDatabase(const NodeOptions &options, const Secret &url, const QString &by, bool isDryRun);

} // namespace mdash
