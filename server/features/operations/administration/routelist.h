#pragma once

#include "platform/http/router.h"

namespace mdash {

/// Describes who may call a route, in words or as a list of actions of which one is required.
[[nodiscard]] QString requiredAccess(const Access &access);

/// Adds GET /api/routes, which lists the routes that @p router has at request time. @p router outlives its routes.
void declareRouteList(Router &router);

} // namespace mdash
