#pragma once

#include "client/clusterclient.h"
#include "models/jobs.h"

namespace mdash::console {

/// Starts a job that streams a backup into @p path. The file appears, readable only by its owner, once its SHA-256 equals the one that the
/// node recorded. Then the cluster is told that the backup exists.
void downloadBackup(ClusterClient &client, Jobs &jobs, const QString &path);

} // namespace mdash::console
