#include "features/api/accesscontrol/dependantsroutes.h"

#include "api/administration.h"
#include "api/describedjson.h"
#include "base/try.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/identity/organisations/organisationsroutes.h"
#include "features/identity/teams/teamsservice.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Non-administrators get only the counts, because they may not be allowed to see every dependant. Playlists are visible to every role.
Result<Response> dependantsShownTo(const Principal &caller, Result<DependantsReport> report)
{
    if (!report)
        return tl::unexpected(report.error());
    if (caller.role != OrgRole::Admin && !caller.isServerAdmin) {
        for (Dependants &each : report->uses) {
            if (each.kind != "playlists"_L1 || caller.role == OrgRole::None)
                each.titles.clear();
        }
    }
    return Response::json(jsonOf(*report));
}

} // namespace

void DependantsRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/orgs/:orgId/usage", Access::serverAdmin(), 0, handler(this, &DependantsRoutes::ofOrganisation)});
    router.add(
        {Method::Get, "/api/orgs/:orgId/users/:userId/usage", Access::to("org.users:read"), 0, handler(this, &DependantsRoutes::ofMember)});
    router.add({Method::Get, "/api/teams/:id/usage", Access::to("teams:read"), 0, handler(this, &DependantsRoutes::ofTeam)});
    router.add({Method::Get, "/api/folders/:uid/usage", Access::to("folders:delete"), 0, handler(this, &DependantsRoutes::ofFolder)});
    router.add(
        {Method::Get, "/api/dashboards/uid/:uid/usage", Access::to("dashboards:delete"), 0, handler(this, &DependantsRoutes::ofDashboard)});
    router.add({Method::Get, "/api/org/team-members", Access::to("org.users:read"), 0, handler(this, &DependantsRoutes::rosters)});
    router.add(
        {Method::Get, "/api/teams/:id/grants", Access::to("teams.permissions:read"), 0, handler(this, &DependantsRoutes::grantsOfTeam)});
}

Result<Response> DependantsRoutes::ofOrganisation(const Request &request, const Principal &caller)
{
    return organisationOf(request, caller).and_then([&](OrgId id) { return dependantsShownTo(caller, m_store.ofOrganisation(id)); });
}

Result<Response> DependantsRoutes::ofMember(const Request &request, const Principal &caller)
{
    const auto orgId = TRY(organisationOf(request, caller));
    const auto userId = TRY(request.idParam("userId"));
    return dependantsShownTo(caller, m_store.ofMember(orgId, UserId{userId}));
}

Result<Response> DependantsRoutes::ofTeam(const Request &request, const Principal &caller)
{
    const Team team = TRY(m_teams.find(caller, request.param("id")));
    return dependantsShownTo(caller, m_store.ofTeam(caller.orgId, team.id));
}

Result<Response> DependantsRoutes::ofFolder(const Request &request, const Principal &caller)
{
    const auto view = TRY(m_folders.get(caller, request.param("uid")));
    return dependantsShownTo(caller, m_store.ofFolder(caller.orgId, view.folder.uid));
}

Result<Response> DependantsRoutes::ofDashboard(const Request &request, const Principal &caller)
{
    const auto view = TRY(m_dashboards.get(caller, request.param("uid")));
    return dependantsShownTo(caller, m_store.ofDashboard(caller.orgId, view.record.entry.uid));
}

Result<Response> DependantsRoutes::rosters(const Request &, const Principal &caller)
{
    return m_store.rosters(caller.orgId).map([](const std::vector<TeamRoster> &teams) { return Response::json(jsonOf(teams)); });
}

/// Only members and administrators can find a team, and both may see all of its grants.
Result<Response> DependantsRoutes::grantsOfTeam(const Request &request, const Principal &caller)
{
    const Team team = TRY(m_teams.find(caller, request.param("id")));
    return m_store.grantsOf(caller.orgId, team.id).map([](const std::vector<TeamGrant> &grants) { return Response::json(jsonOf(grants)); });
}

} // namespace mdash
