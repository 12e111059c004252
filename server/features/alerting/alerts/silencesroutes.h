#pragma once

#include "features/alerting/alerts/silencesservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alertmanager/grafana/api/v2/silences` and `…/silence/:id`, as Alertmanager's own tools call them. One per worker.
class SilencesRoutes
{
public:
    explicit SilencesRoutes(SilencesService &silences) : m_silences(silences) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> put(const Request &request, const Principal &caller);
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> expire(const Request &request, const Principal &caller);

    SilencesService &m_silences;
};

/// Combines all `filter` parameters of a request. Fails with InvalidInput that quotes the invalid text.
[[nodiscard]] Result<std::vector<LabelMatcher>> filterOf(const Request &request);

} // namespace mdash
