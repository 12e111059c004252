#pragma once

#include "platform/cluster/finding.h"
#include "platform/storage/database.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// The error id of a startup failure on a database that was migrated to another one.
inline const QString databaseMigratedAway = QStringLiteral("database.left");

/// Returns @p options with the target database if the configured one was migrated. An unreachable database counts as not migrated.
[[nodiscard]] Result<NodeOptions> followDbMigrations(NodeOptions options);

/// Fails, naming import-database, if @p options refer to Grafana's SQLite file. Call it before Database::open(), which changes a file.
[[nodiscard]] Result<void> refuseGrafanaFile(DatabaseOptions options);
/// Fails if @p database is Grafana's, or holds an unfinished restore. Only reads.
[[nodiscard]] Result<void> requireOwnDatabase(Database &database);

/// Fails if no node may use @p database, as above or because it was migrated away or is not fully copied. Completes the migration that @p
/// options followed.
[[nodiscard]] Result<void> requireServable(Database &database, const NodeOptions &options);

/// The cluster warning for a node that has followed a migration.
[[nodiscard]] Finding outdatedDatabaseSetting();

} // namespace mdash
