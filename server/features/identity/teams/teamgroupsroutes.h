#pragma once

#include "features/identity/teams/teamgroupsstore.h"
#include "features/identity/teams/teamsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/teams/:id/groups`, Grafana's team sync API. One per worker.
class TeamGroupsRoutes
{
public:
    TeamGroupsRoutes(TeamsService &teams, TeamGroupsStore &groups) : m_teams(teams), m_groups(groups) {}
    void declare(Router &router);

private:
    Result<TeamId> managedTeam(const Request &request, const Principal &caller);
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> search(const Request &request, const Principal &caller);
    Result<Response> add(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);

    TeamsService &m_teams;
    TeamGroupsStore &m_groups;
};

} // namespace mdash
