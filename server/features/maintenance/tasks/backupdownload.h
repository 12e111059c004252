#pragma once

#include "api/clustertasks.h"
#include "base/clock.h"
#include "platform/storage/databaseoptions.h"
#include "platform/work/bodystream.h"

#include <atomic>

namespace mdash {

/// A running backup updates its task every second. After this long without an update, its node is taken to be dead.
inline constexpr Millis backupAbandonedAfter{120'000};

struct BackupDownload
{
    DatabaseOptions database;
    QString dataDirectory;
    ClusterTask task;
    std::shared_ptr<BodyStream> stream;
};

/// Sends a backup and records the result in its task. The stream ends normally only if the task is done. Blocks.
void sendBackup(BackupDownload download, const std::atomic<bool> &isStopping);

} // namespace mdash
