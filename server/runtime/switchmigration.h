#pragma once

#include "platform/config/settings.h"
#include "platform/storage/database.h"

// The part of the migration to schema release 5 that ends the compatibility switches of databases from 0.2.0 or earlier.
namespace mdash {

/// What that does to alerts and teams, as lines for an operator. Empty if it needs no consent. Only reads, on a schema of any release.
[[nodiscard]] Result<QStringList> changesToAccept(Database &database, const Settings &settings);
/// Fails with PreconditionFailed, naming those changes and the command that accepts them. Call it before the schema is migrated.
[[nodiscard]] Result<void> requireNothingToAccept(Database &database, const Settings &settings);
/// Call it after the schema is migrated. Running nodes of release 4 follow at their next poll.
[[nodiscard]] Result<void> turnSwitchesOff(Database &database);

} // namespace mdash
