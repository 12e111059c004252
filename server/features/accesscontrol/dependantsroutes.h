#pragma once

#include "features/accesscontrol/dependantsstore.h"
#include "platform/http/router.h"

namespace mdash {

class DashboardsService;
class TeamsService;

/// `…/usage` of organisations, members, teams and dashboards, for those who may delete them. One per worker.
class DependantsRoutes
{
public:
    DependantsRoutes(Database &database, TeamsService &teams, DashboardsService &dashboards)
        : m_store(database), m_teams(teams), m_dashboards(dashboards)
    {}

    void declare(Router &router);

private:
    Result<Response> ofOrganisation(const Request &request, const Principal &caller);
    Result<Response> ofMember(const Request &request, const Principal &caller);
    Result<Response> ofTeam(const Request &request, const Principal &caller);
    Result<Response> ofDashboard(const Request &request, const Principal &caller);

    DependantsStore m_store;
    TeamsService &m_teams;
    DashboardsService &m_dashboards;
};

} // namespace mdash
