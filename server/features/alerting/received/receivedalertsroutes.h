#pragma once

#include "features/alerting/received/receivedalertsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `POST /api/alertmanager/grafana/api/v2/alerts`. One per worker.
class ReceivedAlertsRoutes
{
public:
    static constexpr std::size_t bodyLimit = 8_MiB;

    ReceivedAlertsRoutes(ReceivedAlertsService &service, std::function<void()> onReceived,
                         std::function<void(const QString &login)> onPassword)
        : m_service(service), m_onReceived(std::move(onReceived)), m_onPassword(std::move(onPassword))
    {}
    void declare(Router &router);
    Result<Response> receive(const Request &request, OrgId orgId, ReceivedAlertsService::Address address);

private:
    Result<Response> post(const Request &request, const Principal &caller);

    ReceivedAlertsService &m_service;
    const std::function<void()> m_onReceived;
    const std::function<void(const QString &)> m_onPassword;
};

} // namespace mdash
