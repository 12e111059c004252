#pragma once

#include "features/alerting/routing/notificationsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alertmanager/grafana/config/api/v1/alerts`: contact points, policies and timings as one document, for people's editors. One per
/// worker.
class AlertmanagerConfigRoutes
{
public:
    explicit AlertmanagerConfigRoutes(NotificationsService &notifications) : m_notifications(notifications) {}
    void declare(Router &router);

private:
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> replace(const Request &request, const Principal &caller);
    Result<Response> reset(const Request &request, const Principal &caller);

    NotificationsService &m_notifications;
};

} // namespace mdash
