#pragma once

#include "features/operations/dbmigration/dbmigrationstore.h"
#include "features/operations/dbmigration/tablecatalogue.h"

namespace mdash {

/// Fails with PreconditionFailed unless @p target has no user data, or has only the remains of an incomplete migration of this cluster.
[[nodiscard]] Result<void> requireEmptyTarget(Database &target, const QString &clusterId);

/// Gives the empty @p target a cluster's identity, and marks it as @p importing so that no node uses it.
[[nodiscard]] Result<void> claimTarget(Database &target, const QString &clusterId, const QString &keyCheck,
                                       const StoredDbMigration &importing);

/// Gives @p target the schema and identity of @p source, without rows, and marks it as @p importing so that no node uses it. Calls @p
/// proceed repeatedly and stops if it fails. Returns the tables to copy.
[[nodiscard]] Result<std::vector<TableSchema>> prepareTarget(Database &source, Database &target, const StoredDbMigration &importing,
                                                             const std::function<Result<void>()> &proceed);

/// Call in the last transaction of the copy. Writes what the nodes would have written on shutdown if the source database had still accepted
/// writes.
[[nodiscard]] Result<void> releaseNodes(Database &target);

} // namespace mdash
