#pragma once

#include "client/clusterstatusfeed.h"
#include "shell/pageregistry.h"

namespace mdash::console {

/// Returns the providers for the Ctrl+K search: users, dashboards, nodes and other objects.
[[nodiscard]] std::vector<SearchProvider> searchProviders(ClusterClient &client, ClusterStatusFeed &statusFeed);

} // namespace mdash::console
