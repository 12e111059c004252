#pragma once

#include "features/panels/panelsservice.h"
#include "features/publicdashboards/publicdashboardsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/public/dashboards: what visitors get. The token alone counts, whoever sends it.
class VisitorsRoutes
{
public:
    VisitorsRoutes(PublicDashboardsService &shared, PanelsService &panels) : m_shared(shared), m_panels(panels) {}
    void declare(Router &router);

private:
    struct Visit
    {
        PublicDashboard shared;
        PanelsService::Loaded loaded;
    };
    Result<Visit> open(const Request &request);
    /// @p seen, if there is one, gets the data of the panels.
    Result<std::shared_ptr<BodyStream>> show(const Visit &visit, ViewRequest wanted, const std::shared_ptr<QueryResults> &seen = {});

    Result<Response> read(const Request &request, const Principal &);
    Result<Response> view(const Request &request, const Principal &);
    Reply query(const Request &request, const Principal &);
    Reply annotations(const Request &request, const Principal &);

    PublicDashboardsService &m_shared;
    PanelsService &m_panels;
};

} // namespace mdash
