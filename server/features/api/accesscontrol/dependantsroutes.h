#pragma once

#include "features/api/accesscontrol/dependantsstore.h"
#include "platform/http/router.h"

namespace mdash {

class DashboardsService;
class FoldersService;
class TeamsService;

/// The `…/usage` routes of organisations, members, teams, folders and dashboards, for callers who may delete them. Also lists the members
/// and grants of teams. One per worker.
class DependantsRoutes
{
public:
    DependantsRoutes(Database &database, TeamsService &teams, FoldersService &folders, DashboardsService &dashboards)
        : m_store(database), m_teams(teams), m_folders(folders), m_dashboards(dashboards)
    {}

    void declare(Router &router);

private:
    Result<Response> ofOrganisation(const Request &request, const Principal &caller);
    Result<Response> ofMember(const Request &request, const Principal &caller);
    Result<Response> ofTeam(const Request &request, const Principal &caller);
    Result<Response> ofFolder(const Request &request, const Principal &caller);
    Result<Response> ofDashboard(const Request &request, const Principal &caller);
    Result<Response> rosters(const Request &request, const Principal &caller);
    Result<Response> grantsOfTeam(const Request &request, const Principal &caller);

    DependantsStore m_store;
    TeamsService &m_teams;
    FoldersService &m_folders;
    DashboardsService &m_dashboards;
};

} // namespace mdash
