#pragma once

#include "features/alerting/integrations/forwardingstore.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/v1/ngalert`: whether alerts go to contact points, to Alertmanager data sources, or to both. One per worker.
class ForwardingRoutes
{
public:
    explicit ForwardingRoutes(Database &database) : m_store(database) {}
    void declare(Router &router);

private:
    Result<Response> status(const Request &request, const Principal &caller);
    Result<Response> alertmanagers(const Request &request, const Principal &caller);
    Result<Response> getChoice(const Request &request, const Principal &caller);
    Result<Response> setChoice(const Request &request, const Principal &caller);
    Result<Response> removeChoice(const Request &request, const Principal &caller);
    Result<std::vector<AlertmanagerSource>> sourcesOf(OrgId orgId);

    ForwardingStore m_store;
};

} // namespace mdash
