#pragma once

#include "platform/cluster/processlock.h"
#include "platform/storage/databaseoptions.h"

#include <vector>

namespace mdash {

/// Makes @p folder if it is not there. Fails with InvalidInput that says why it cannot be used: it is a file, its parent
/// does not allow it, we may not write there.
[[nodiscard]] Result<void> makeDataFolder(const QString &folder);
/// Fails as makeDataFolder() would, but creates nothing.
[[nodiscard]] Result<void> checkDataFolder(const QString &folder);

/// Keeps other processes from the data folder, and from @p database if it is a file, for as long as the locks live. Fails with a
/// sentence that names what is in use.
[[nodiscard]] Result<std::vector<ProcessLock>> claimDataFiles(const QString &folder, const DatabaseOptions &database);

} // namespace mdash
