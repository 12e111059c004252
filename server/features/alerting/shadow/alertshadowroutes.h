#pragma once

#include "features/alerting/received/receivedalertsroutes.h"
#include "features/alerting/shadow/alertshadowservice.h"

#include <QUrl>

namespace mdash {

/// `/api/alerting/shadow`. One per worker.
class AlertShadowRoutes
{
public:
    AlertShadowRoutes(AlertShadowService &service, ReceivedAlertsRoutes &received, QUrl rootUrl)
        : m_service(service), m_received(received), m_rootUrl(std::move(rootUrl))
    {}
    void declare(Router &router);

private:
    Result<Response> start(const Request &request, const Principal &caller);
    Result<Response> report(const Request &request, const Principal &caller);
    Result<Response> promote(const Request &request, const Principal &caller);
    Result<Response> revert(const Request &request, const Principal &caller);
    Result<Response> end(const Request &request, const Principal &caller);
    Result<Response> alerts(const Request &request, const Principal &caller);
    Result<Response> notified(const Request &request, const Principal &caller);

    AlertShadowService &m_service;
    ReceivedAlertsRoutes &m_received;
    const QUrl m_rootUrl;
};

} // namespace mdash
