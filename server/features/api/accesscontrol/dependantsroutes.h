#pragma once

#include "features/api/accesscontrol/contenttargets.h"
#include "features/api/accesscontrol/grantlistsstore.h"
#include "features/api/accesscontrol/offboardingservice.h"
#include "platform/http/router.h"

namespace mdash {

class DashboardsService;
class FoldersService;
class TeamsService;

/// The `…/usage` routes of organisations, users, members, teams, folders and dashboards, for callers who may delete them. Also lists the
/// members and grants of teams. One per worker.
class DependantsRoutes
{
public:
    DependantsRoutes(const References &references, OffboardingService &offboarding, ContentTargets content, TeamsService &teams,
                     FoldersService &folders, DashboardsService &dashboards)
        : m_references(references), m_offboarding(offboarding), m_content(content), m_store(references.database()), m_teams(teams),
          m_folders(folders), m_dashboards(dashboards)
    {}

    void declare(Router &router);

private:
    Result<Response> ofOrganisation(const Request &request, const Principal &caller);
    Result<Response> ofUser(const Request &request, const Principal &caller);
    Result<Response> ofMember(const Request &request, const Principal &caller);
    Result<Response> ofTeam(const Request &request, const Principal &caller);
    Result<Response> ofFolder(const Request &request, const Principal &caller);
    Result<Response> ofDashboard(const Request &request, const Principal &caller);
    Result<Response> ofContent(const Principal &caller, const SecuredObject &object);
    Result<Response> declaredColumns(const Request &request, const Principal &caller);
    Result<Response> rosters(const Request &request, const Principal &caller);
    Result<Response> grantsOfTeam(const Request &request, const Principal &caller);

    const References &m_references;
    OffboardingService &m_offboarding;
    ContentTargets m_content;
    GrantListsStore m_store;
    TeamsService &m_teams;
    FoldersService &m_folders;
    DashboardsService &m_dashboards;
};

} // namespace mdash
