#pragma once

#include "platform/http/router.h"

namespace mdash {

/// In words, or the actions of which one suffices.
[[nodiscard]] QString whoMay(const Access &access);

/// Adds GET /api/routes, which lists what @p router has when it is asked: docs/http-api.md is made of it. @p router outlives its routes.
void declareRouteList(Router &router);

} // namespace mdash
