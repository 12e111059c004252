#pragma once

#include "features/operations/dbmigration/dbmigrationrequest.h"

namespace mdash {

/// Receives the migration's progress at each new step and about once a second. An error aborts the migration.
using DbMigrationProgress = std::function<Result<void>(const DbMigrationReport &)>;

/// Runs the migration that beginDbMigration() recorded, on its own connections. Blocks until the switch-over is complete. See
/// docs/migrate/to-a-cluster.md. After a failure, the source database stays in service.
[[nodiscard]] Result<DbMigrationReport> runDbMigration(const DbMigrationRequest &request, const StoredDbMigration &started,
                                                       const DbMigrationProgress &progress);

} // namespace mdash
