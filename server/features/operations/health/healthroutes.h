#pragma once

#include "platform/cluster/healthservice.h"
#include "platform/http/directroutes.h"

#include <functional>
#include <string>

namespace mdash {

/// What /api/health tells about the program. Empty texts are left out.
struct HealthIdentity
{
    std::function<std::string()> version;
    std::string commit;
};

/// /api/health, /healthz, /livez, /readyz: answered from memory on the I/O thread. @p health must outlive @p routes.
void declareHealth(DirectRoutes &routes, const HealthService &health, const HealthIdentity &identity);

} // namespace mdash
