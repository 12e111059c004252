#pragma once

#include "features/api/accesscontrol/offboardingservice.h"
#include "platform/http/router.h"

namespace mdash {

/// One per worker.
class OffboardingRoutes
{
public:
    explicit OffboardingRoutes(OffboardingService &service) : m_service(service) {}

    void declare(Router &router);

private:
    Result<Response> view(const Request &request, const Principal &caller);
    Result<Response> change(OffboardingService::Action action, const Request &request, const Principal &caller);

    OffboardingService &m_service;
};

} // namespace mdash
