#pragma once

#include "features/alerting/received/receivedalertsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `POST /api/alertmanager/grafana/api/v2/alerts`. One per worker.
class ReceivedAlertsRoutes
{
public:
    static constexpr std::size_t bodyLimit = 8_MiB;

    ReceivedAlertsRoutes(ReceivedAlertsService &service, std::function<void()> onReceived)
        : m_service(service), m_onReceived(std::move(onReceived))
    {}
    void declare(Router &router);
    Result<Response> receive(const Request &request, OrgId orgId, ReceivedAlertsService::Address address);

private:
    Result<Response> post(const Request &request, const Principal &caller);

    ReceivedAlertsService &m_service;
    const std::function<void()> m_onReceived;
};

} // namespace mdash
