#pragma once

#include "features/datasources/datasourcesfeature.h"
#include "features/queries/datasourceproxyroutes.h"
#include "features/queries/queriesroutes.h"
#include "features/queries/querycounters.h"
#include "platform/net/egress.h"

#include <QObject>

namespace mdash {

class RunningQueries;
class SqlPool;

/// What a node has to ask data sources: the thread of outgoing requests, and the backends. Thread-safe.
class QueriesNode
{
public:
    explicit QueriesNode(NodeBase &node);
    void tick();

    [[nodiscard]] Egress &egress() { return m_egress; }
    [[nodiscard]] QueryCounters &counters() { return m_counters; }
    [[nodiscard]] RunningQueries &running() { return *m_running; }
    /// Backends whose answers are read on @p executor; they do not outlive this object.
    [[nodiscard]] QueryBackends backendsOn(const Executor &executor);

private:
    void followAskers();

    QueryCounters m_counters;
    QObject m_timers; // context of delays, on the main thread
    std::shared_ptr<RunningQueries> m_running;
    Egress m_egress;
    std::shared_ptr<SqlPool> m_sql;
    prometheus::Counter &m_queries, &m_errors, &m_seconds;
    prometheus::Gauge &m_memory;
};

struct QueriesWorker
{
    using Needs = Uses<QueriesNode, DataSourcesWorker>;
    QueriesWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);

    QueryBackends backends; // a feature with a kind of source of its own adds it here
    QueryService service;
    QueriesRoutes routes;
    DataSourceProxyRoutes proxyRoutes;
};

} // namespace mdash
