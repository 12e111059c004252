#pragma once

#include "features/operations/dbmigration/dbmigrationstore.h"

namespace mdash {

/// The source, target and requester of a migration. A value type.
struct DbMigrationRequest
{
    DatabaseOptions source;
    Secret url; // of the target, in the format of `[database] url`
    Secret secretKey; // the cluster's key; encrypts the URL for the nodes
    QString by;
};

/// A file path, or a URL without its password.
[[nodiscard]] QString databaseName(const DatabaseOptions &database);
/// The options for connecting to @p url, based on the program's configured options @p previous. Fails with InvalidInput.
[[nodiscard]] Result<DatabaseOptions> migratedDatabase(const Secret &url, const DatabaseOptions &previous);
/// Opens a connection that the node's database monitoring ignores and that works behind a pooler.
[[nodiscard]] Result<std::unique_ptr<Database>> openForDbMigration(DatabaseOptions options, std::chrono::milliseconds statementTimeout);
/// Adds the location to @p failure, and the last error of @p database if the message does not contain it.
[[nodiscard]] Error explainDbMigrationFailure(const Error &failure, const QString &place, const Database &database);

/// Runs all checks that need no write. Returns the migration as it would start.
[[nodiscard]] Result<DbMigrationReport> checkDbMigration(Database &source, const DbMigrationRequest &request);
/// Runs the checks and records the start of the migration for runDbMigration(). Fails with Conflict while another migration is running.
[[nodiscard]] Result<StoredDbMigration> beginDbMigration(Database &source, const DbMigrationRequest &request);
/// The URL of the database that a completed migration switched to.
[[nodiscard]] Result<Secret> forwardingUrl(const StoredDbMigration &migration, const Secret &secretKey);

} // namespace mdash
