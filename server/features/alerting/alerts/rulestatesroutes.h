#pragma once

#include "features/alerting/alerts/alertstatesservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/prometheus/grafana/api/v1/` rules and alerts: rule states in the Prometheus format. One per worker.
class RuleStatesRoutes
{
public:
    explicit RuleStatesRoutes(AlertStatesService &states) : m_states(states) {}
    void declare(Router &router);

private:
    Result<Response> rules(const Request &request, const Principal &caller);
    Result<Response> alerts(const Request &request, const Principal &caller);

    AlertStatesService &m_states;
};

} // namespace mdash
