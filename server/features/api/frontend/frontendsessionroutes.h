#pragma once

#include "api/frontendsession.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/identity/permissions/permissionsservice.h"
#include "features/identity/preferences/preferencesservice.h"
#include "platform/config/settings.h"
#include "platform/http/router.h"

namespace mdash {

/// GET /api/frontend/session.
class FrontendSessionRoutes
{
public:
    FrontendSessionRoutes(PermissionsService &permissions, PreferencesService &preferences, DashboardsService &dashboards,
                          const Settings &settings);
    void declare(Router &router);

private:
    Result<Response> session(const Request &request, const Principal &caller);
    Result<SessionPreferences> preferencesOf(const Principal &caller);

    PermissionsService &m_permissions;
    PreferencesService &m_preferences;
    DashboardsService &m_dashboards;
    const SessionPreferences m_defaults;
    const bool m_hidesSignOut;
};

} // namespace mdash
