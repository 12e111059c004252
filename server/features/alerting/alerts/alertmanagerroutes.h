#pragma once

#include "features/alerting/alerts/alertstatesservice.h"
#include "features/alerting/alerts/attemptsstore.h"
#include "features/alerting/routing/notificationsservice.h"
#include "features/identity/people/versionvisibility.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alertmanager/grafana/api/v2/` alerts, alerts/groups, receivers and status. One per worker.
class AlertmanagerRoutes
{
public:
    /// @p rootUrl ends with '/'.
    AlertmanagerRoutes(Database &database, AlertStatesService &states, NotificationsService &notifications, AttemptsStore &attempts,
                       std::string rootUrl, VersionVisibility visibility)
        : m_database(database), m_states(states), m_notifications(notifications), m_attempts(attempts), m_rootUrl(std::move(rootUrl)),
          m_visibility(visibility)
    {}
    void declare(Router &router);

private:
    Result<Response> alerts(const Request &request, const Principal &caller);
    Result<Response> groups(const Request &request, const Principal &caller);
    Result<Response> receivers(const Request &request, const Principal &caller);
    Result<Response> contactPoints(const Request &request, const Principal &caller);
    Result<Response> status(const Request &request, const Principal &caller);
    Result<FiringAlerts> wanted(const Request &request, const Principal &caller);
    /// If @p silenceable (rule UIDs) is given, also writes the fields of `details=true`.
    void write(JsonWriter &json, const ActiveAlert &alert, TimePoint now, const std::set<QString> *silenceable = nullptr) const;

    Database &m_database;
    AlertStatesService &m_states;
    NotificationsService &m_notifications;
    AttemptsStore &m_attempts;
    std::string m_rootUrl;
    VersionVisibility m_visibility;
};

} // namespace mdash
