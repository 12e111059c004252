#pragma once

#include "base/error.h"
#include "platform/storage/databaseoptions.h"

namespace mdash {

class Database;

/// Copies the SQLite file of @p database to `<file>.before-<name>`, readable by the owner only, unless that copy exists. A copy
/// that was interrupted is made anew. Does nothing for a database in memory.
[[nodiscard]] Result<void> copySqliteFile(Database &database, const QString &name);

/// Runs SQLite's quick check on a file, and returns the first damage; nullopt if it is intact. Fails if the check could not run, which says
/// nothing about the file.
[[nodiscard]] Result<std::optional<QString>> findSqliteDamage(const DatabaseOptions &file);

} // namespace mdash
