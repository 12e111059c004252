#pragma once

#include "client/clusternews.h"
#include "shell/pageshelf.h"

namespace mdash::console {

/// Users, dashboards and nodes, as Ctrl+K finds them.
[[nodiscard]] std::vector<ThingKind> thingKinds(ClusterClient &client, ClusterNews &news);

} // namespace mdash::console
