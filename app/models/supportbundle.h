#pragma once

#include "client/clusterstatusfeed.h"
#include "client/profile.h"
#include "models/clientlog.h"
#include "models/jobs.h"

namespace mdash::console {

/// Returns the window's diagnostic state as JSON. It sends no requests, so it works while no node responds. The result contains no
/// passwords, tokens or keys.
[[nodiscard]] std::string supportBundle(const Profile &profile, const ClusterClient &client, const ClusterStatusFeed &statusFeed,
                                        const ClientLog &log, const Jobs &jobs);

} // namespace mdash::console
