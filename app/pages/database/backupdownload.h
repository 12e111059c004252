#pragma once

#include "client/clusterclient.h"
#include "models/jobs.h"

namespace mdash::console {

/// Starts a job that streams a backup into @p path. The file appears, readable only by its owner, once its SHA-256 equals the one that the
/// node recorded. The job then reports the backup to the cluster.
void downloadBackup(ClusterClient &client, Jobs &jobs, const QString &path);

} // namespace mdash::console
