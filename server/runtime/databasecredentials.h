#pragma once

#include "platform/config/settings.h"
#include "platform/storage/databaseoptions.h"

namespace mdash {

/// Sets how @p database authenticates. A password or URL that comes from a file is read again for each connection.
[[nodiscard]] Result<void> readDatabaseCredentials(const Settings &settings, DatabaseOptions &database);

} // namespace mdash
