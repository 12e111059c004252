#pragma once

#include "features/api/accesscontrol/audienceservice.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/identity/people/peoplefeature.h"
#include "features/identity/teams/teamsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// Explains the effective permissions on a folder or dashboard, and whether viewers may query. One per worker.
class EffectiveAccessRoutes
{
public:
    EffectiveAccessRoutes(PermissionsService &permissions, FoldersService &folders, DashboardsService &dashboards, TeamsService &teams,
                          PeopleWorker &people, AudienceService &audiences)
        : m_permissions(permissions), m_folders(folders), m_dashboards(dashboards), m_teams(teams), m_people(people), m_audiences(audiences)
    {}

    void declare(Router &router);

private:
    struct Subject
    {
        SecuredObject secured;
        std::vector<FolderEntry> folders; // its ancestors
    };
    Result<Subject> subjectOf(const QString &resource, const QString &uid, const Principal &caller);
    /// Fails unless the caller may read the object's permissions.
    Result<Subject> administrated(const Request &request, const Principal &caller);
    Result<Response> audience(const Request &request, const Principal &caller);
    Result<Response> previewMove(const Request &request, const Principal &caller);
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
    AudienceService &m_audiences;
};

} // namespace mdash
