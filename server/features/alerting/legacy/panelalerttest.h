#pragma once

#include "features/alerting/rules/alertrule.h"
#include "features/datasources/datasources/datasourcesstore.h"
#include "features/datasources/queries/queryservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alerts/test`: evaluates a panel alert once, in a dashboard that need not be saved. Sends no notification. One per worker.
class PanelAlertTest
{
public:
    PanelAlertTest(Database &database, QueryService &queries, Executor executor, const Clock &clock)
        : m_sources(database), m_queries(queries), m_executor(std::move(executor)), m_clock(clock)
    {}
    void declare(Router &router);

private:
    Reply run(const Request &request, const Principal &caller);
    Result<AlertRule> ruleOf(const Request &request, const Principal &caller);

    DataSourcesStore m_sources;
    QueryService &m_queries;
    Executor m_executor;
    const Clock &m_clock;
};

} // namespace mdash
