#pragma once

#include "features/alerting/routing/confighistorystore.h"
#include "features/alerting/routing/notificationsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alertmanager/grafana/config/api/v1/alerts`: contact points, policies and mute timings as one document, for editors. One per
/// worker.
class AlertmanagerConfigRoutes
{
public:
    AlertmanagerConfigRoutes(NotificationsService &notifications, ConfigHistoryStore &history)
        : m_notifications(notifications), m_history(history)
    {}
    void declare(Router &router);

private:
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> replace(const Request &request, const Principal &caller);
    Result<Response> reset(const Request &request, const Principal &caller);
    Result<Response> history(const Request &request, const Principal &caller);
    Result<Response> activate(const Request &request, const Principal &caller);

    NotificationsService &m_notifications;
    ConfigHistoryStore &m_history;
};

} // namespace mdash
