#pragma once

#include "platform/http/router.h"

namespace mdash {

/// What clients ask before their first object: groups, versions, resources, their namespace. Also answers what else is asked below /apis.
void declareDiscovery(Router &router);

} // namespace mdash
