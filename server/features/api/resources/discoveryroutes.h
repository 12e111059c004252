#pragma once

#include "features/identity/people/versionvisibility.h"
#include "platform/http/router.h"

namespace mdash {

/// Declares the discovery routes: groups, versions, resources and the caller's namespace. Also handles all other requests below /apis.
void declareDiscovery(Router &router, VersionVisibility visibility);

} // namespace mdash
