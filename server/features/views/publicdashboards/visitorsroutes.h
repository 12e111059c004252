#pragma once

#include "features/views/panels/panelsservice.h"
#include "features/views/publicdashboards/publicdashboardsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/public/dashboards: the routes for visitors. Only the token is checked, regardless of who sends it.
class VisitorsRoutes
{
public:
    VisitorsRoutes(Database &database, PublicDashboardsService &shared, PanelsService &panels)
        : m_store(database), m_shared(shared), m_panels(panels)
    {}
    void declare(Router &router);
    /// Stores the guessed data sources of links that have no stored choice, as a link's first visit also does.
    void storeGuessedSources();

private:
    struct Visit
    {
        PublicDashboard shared;
        PanelsService::Loaded loaded;
    };
    Result<Visit> open(const Request &request);
    Result<Visit> load(const PublicDashboard &shared);
    /// If given, @p seen receives the panels' data.
    Result<std::shared_ptr<BodyStream>> show(const Visit &visit, ViewRequest wanted, const std::shared_ptr<QueryResults> &seen = {});

    Result<Response> read(const Request &request, const Principal &);
    Result<Response> view(const Request &request, const Principal &);
    Reply query(const Request &request, const Principal &);
    Reply annotations(const Request &request, const Principal &);

    PublicDashboardsStore m_store;
    PublicDashboardsService &m_shared;
    PanelsService &m_panels;
};

} // namespace mdash
