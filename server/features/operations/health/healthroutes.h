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

/// Adds fields to the body of /readyz. Returns true to respond with 200 although the node is not ready. Must not use HealthService.
using ReadinessExtension = std::function<bool(const RequestParser::Header &, JsonWriter &)>;

/// /api/health, /healthz, /livez, /readyz: answered from memory on the I/O thread. @p health must outlive @p routes.
void declareHealth(DirectRoutes &routes, const HealthService &health, const HealthIdentity &identity,
                   const ReadinessExtension &extension = {});

} // namespace mdash
