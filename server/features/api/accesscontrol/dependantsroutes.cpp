#include "features/api/accesscontrol/dependantsroutes.h"

#include "api/administration.h"
#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/identity/organisations/organisationsroutes.h"
#include "features/identity/teams/teamsservice.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

Response dependantsResponse(const DependantsReport &report)
{
    return Response::json(jsonOf(report));
}

} // namespace

void DependantsRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/orgs/:orgId/usage", Access::serverAdmin(), 0, handler(this, &DependantsRoutes::ofOrganisation)});
    router.add(
        {Method::Get, "/api/orgs/:orgId/users/:userId/usage", Access::to("org.users:read"), 0, handler(this, &DependantsRoutes::ofMember)});
    router.add({Method::Get, "/api/users/:id/usage", Access::to("users:read"), 0, handler(this, &DependantsRoutes::ofUser)});
    router.add({Method::Get, "/api/teams/:id/usage", Access::to("teams:read"), 0, handler(this, &DependantsRoutes::ofTeam)});
    router.add({Method::Get, "/api/folders/:uid/usage", Access::to("folders:delete"), 0, handler(this, &DependantsRoutes::ofFolder)});
    router.add(
        {Method::Get, "/api/dashboards/uid/:uid/usage", Access::to("dashboards:delete"), 0, handler(this, &DependantsRoutes::ofDashboard)});
    router.add({Method::Get, "/api/admin/references", Access::serverAdmin(), 0, handler(this, &DependantsRoutes::declaredColumns)});
    router.add({Method::Get, "/api/org/team-members", Access::to("org.users:read"), 0, handler(this, &DependantsRoutes::rosters)});
    router.add(
        {Method::Get, "/api/teams/:id/grants", Access::to("teams.permissions:read"), 0, handler(this, &DependantsRoutes::grantsOfTeam)});
}

Result<Response> DependantsRoutes::ofOrganisation(const Request &request, const Principal &caller)
{
    const OrgId id = TRY(organisationOf(request, caller));
    return m_references.dependantsOf(caller, ReferenceTargets::one(id, Referent::Organisation, id.value)).map(dependantsResponse);
}

Result<Response> DependantsRoutes::ofUser(const Request &request, const Principal &)
{
    const qint64 id = TRY(request.idParam("id"));
    return m_offboarding.dependantsOf(UserId{id}, OrgId{}).map(dependantsResponse);
}

Result<Response> DependantsRoutes::ofMember(const Request &request, const Principal &caller)
{
    const auto orgId = TRY(organisationOf(request, caller));
    const auto userId = TRY(request.idParam("userId"));
    return m_offboarding.dependantsOf(UserId{userId}, orgId).map(dependantsResponse);
}

Result<Response> DependantsRoutes::ofTeam(const Request &request, const Principal &caller)
{
    const Team team = TRY(m_teams.find(caller, request.param("id")));
    return m_references.dependantsOf(caller, ReferenceTargets::one(caller.orgId, Referent::Team, team.id.value)).map(dependantsResponse);
}

Result<Response> DependantsRoutes::ofFolder(const Request &request, const Principal &caller)
{
    const auto view = TRY(m_folders.get(caller, request.param("uid")));
    return ofContent(caller, SecuredObject::folder(view.folder.id));
}

Result<Response> DependantsRoutes::ofDashboard(const Request &request, const Principal &caller)
{
    const auto view = TRY(m_dashboards.get(caller, request.param("uid")));
    return ofContent(caller, DashboardsService::secured(view));
}

Result<Response> DependantsRoutes::ofContent(const Principal &caller, const SecuredObject &object)
{
    const ReferenceTargets targets = TRY(m_content.of(caller.orgId, object));
    return m_references.dependantsOf(caller, targets).map(dependantsResponse);
}

Result<Response> DependantsRoutes::declaredColumns(const Request &, const Principal &)
{
    using enum References::Handling;
    std::map<std::string, std::string> columns;
    for (const auto &[column, handling] : m_references.columns())
        columns.emplace(column, handling == Reported ? "reported" : handling == Internal ? "internal" : "history");
    return Response::json(jsonOf(columns));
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
