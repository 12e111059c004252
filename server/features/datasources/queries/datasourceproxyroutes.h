#pragma once

#include "base/clock.h"
#include "features/datasources/queries/queryservice.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "platform/http/router.h"
#include "platform/net/egress.h"

namespace mdash {

/// /api/datasources/proxy/…: calls of a data source's own API with its stored credentials, and its `resources/`. One per
/// worker; the worker is free while the source thinks.
class DataSourceProxyRoutes
{
public:
    DataSourceProxyRoutes(QueryService &queries, Egress &egress, Executor executor, const Clock &clock, ForwardedTokenSource tokens = {});
    void declare(Router &router);

private:
    [[nodiscard]] bool onlyReads(bool isResource, const Request &request, const Principal &caller);
    Reply proxy(const Request &request, const Principal &caller);
    Reply resource(const Request &request, const Principal &caller);
    Reply ownAlerting(const Request &request, const Principal &caller);
    Reply labels(const Request &request, const DataSourceSettings &source, std::string_view path);
    Reply forward(const Request &request, const Principal &caller, const DataSourceSettings &source, std::string_view path);

    QueryService &m_queries;
    Egress &m_egress;
    Executor m_executor;
    const Clock &m_clock;
    TokenForwarding m_forwarding;
};

} // namespace mdash
