#pragma once

#include "features/alerting/legacy/legacyalertsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alerts`, `/api/admin/pause-all-alerts` and `/api/alerting/legacy/import`. One per worker.
class LegacyAlertsRoutes
{
public:
    LegacyAlertsRoutes(LegacyAlertsService &alerts, QString subUrl) : m_alerts(alerts), m_subUrl(std::move(subUrl)) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> states(const Request &request, const Principal &caller);
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> pause(const Request &request, const Principal &caller);
    Result<Response> pauseAll(const Request &request, const Principal &caller);
    Result<Response> release(const Request &request, const Principal &caller);

    LegacyAlertsService &m_alerts;
    const QString m_subUrl;
};

} // namespace mdash
