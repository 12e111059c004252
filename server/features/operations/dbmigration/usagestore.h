#pragma once

#include "api/dbmigration.h"
#include "platform/storage/database.h"

namespace mdash {

/// Size, version, latency and connections, from the catalogue of the database server.
[[nodiscard]] Result<DatabaseUsage> readDatabaseUsage(Database &database);

} // namespace mdash
