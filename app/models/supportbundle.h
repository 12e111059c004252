#pragma once

#include "client/clusternews.h"
#include "client/profile.h"
#include "models/clientlog.h"
#include "models/jobs.h"

namespace mdash::console {

/// What a window knows, as JSON for whoever helps. It asks nothing, so it can be made while no node answers, and holds no password,
/// token or key.
[[nodiscard]] std::string supportBundle(const Profile &profile, const ClusterClient &client, const ClusterNews &news, const ClientLog &log,
                                        const Jobs &jobs);

} // namespace mdash::console
