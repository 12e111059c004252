#pragma once

#include "client/clusterclient.h"
#include "models/jobs.h"

namespace mdash::console {

/// Opens @p path, which is percent-encoded and includes the server's sub-path, in the window's organisation. A failure becomes a job.
void openInBrowser(const ClusterClient &client, Jobs &jobs, const QString &path);

} // namespace mdash::console
