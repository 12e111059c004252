#pragma once

#include "features/dashboards/dashboardsservice.h"
#include "features/folders/foldersservice.h"
#include "features/people/peoplefeature.h"
#include "features/teams/teamsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// What somebody may do with a folder or dashboard, and why; and whether viewers may query. One per worker.
class EffectiveAccessRoutes
{
public:
    EffectiveAccessRoutes(PermissionsService &permissions, FoldersService &folders, DashboardsService &dashboards, TeamsService &teams,
                          PeopleWorker &people)
        : m_permissions(permissions), m_folders(folders), m_dashboards(dashboards), m_teams(teams), m_people(people)
    {}

    void declare(Router &router);

private:
    struct Subject
    {
        SecuredObject secured;
        std::vector<FolderEntry> folders; // that hold it
    };
    Result<Subject> subjectOf(const Request &request, const Principal &caller);
    /// Fails unless the caller may read its permissions.
    Result<Subject> administrated(const Request &request, const Principal &caller);
    Result<Response> explainTeam(const Request &request, const Principal &caller);
    Result<Response> explain(const Request &request, const Principal &caller);
    Result<Response> explanation(const Subject &subject, const User &user, const Principal &asUser);
    Result<Response> ofViewers(const Request &request, const Principal &caller);
    Result<Response> setOfViewers(const Request &request, const Principal &caller);

    PermissionsService &m_permissions;
    FoldersService &m_folders;
    DashboardsService &m_dashboards;
    TeamsService &m_teams;
    PeopleWorker &m_people;
};

} // namespace mdash
