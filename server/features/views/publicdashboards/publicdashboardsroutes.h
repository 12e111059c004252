#pragma once

#include "features/views/publicdashboards/publicdashboardsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/dashboards/…/public-dashboards: the management routes for members.
class PublicDashboardsRoutes
{
public:
    explicit PublicDashboardsRoutes(PublicDashboardsService &shared) : m_shared(shared) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> change(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);

    PublicDashboardsService &m_shared;
};

} // namespace mdash
