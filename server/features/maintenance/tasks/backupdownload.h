#pragma once

#include "api/clustertasks.h"
#include "base/clock.h"
#include "platform/http/download.h"
#include "platform/storage/databaseoptions.h"

#include <atomic>

namespace mdash {

/// A running backup updates its task every second. After this long without an update, its node is taken to be dead.
inline constexpr Millis backupAbandonedAfter{120'000};

struct BackupDownload
{
    DatabaseOptions database;
    ClusterTask task;
    std::shared_ptr<Download> file;
};

/// Sends a backup and records the result in its task. The download ends normally only if the task is done. Blocks.
void sendBackup(const BackupDownload &download, const std::atomic<bool> &isStopping);

} // namespace mdash
