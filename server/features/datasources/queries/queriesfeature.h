#pragma once

#include "features/datasources/datasources/datasourcesfeature.h"
#include "features/datasources/queries/datasourceproxyroutes.h"
#include "features/datasources/queries/queriesroutes.h"
#include "features/datasources/queries/querycounters.h"
#include "platform/net/egress.h"

#include <QObject>

namespace mdash {

struct PeopleNode;
class RunningQueries;
class SqlPool;

/// The node's resources for querying data sources: the egress thread and the backends. Thread-safe.
class QueriesNode final : public NodePart
{
public:
    using Dependencies = Uses<PeopleNode>;
    QueriesNode(NodeBase &node, Dependencies deps);
    void follow(EventBus &bus) override;
    void tick() override;
    void report(JsonWriter &heartbeat) const override;

    [[nodiscard]] Egress &egress() { return m_egress; }
    [[nodiscard]] QueryCounters &counters() { return m_counters; }
    [[nodiscard]] RunningQueries &running() { return *m_running; }
    [[nodiscard]] ForwardedTokenSource forwardedTokens() const { return std::cref(m_forwardedTokens); }
    /// Backends that parse their responses on @p executor. They must not outlive this object.
    [[nodiscard]] QueryBackends backendsOn(const Executor &executor);

private:
    void trackCallers();
    void followReplicas();

    OwnFindings &m_warnings;
    const ForwardedTokenSource &m_forwardedTokens; // set after this part is constructed
    QueryCounters m_counters;
    QObject m_timers; // context for timers, on the main thread
    std::shared_ptr<RunningQueries> m_running;
    Egress m_egress;
    std::shared_ptr<SqlPool> m_sql;
    const std::shared_ptr<ReplicaMonitor> m_replicas;
    std::optional<QueryBackends> m_probing; // for the main thread
    prometheus::Counter &m_queries, &m_errors, &m_seconds;
    prometheus::Gauge &m_memory;
};

struct QueriesWorker final : WorkerPart
{
    using Dependencies = Uses<QueriesNode, DataSourcesWorker>;
    QueriesWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

    QueryBackends backends; // features with their own data source type add it here
    QueryService service;
    QueriesRoutes routes;
    DataSourceProxyRoutes proxyRoutes;
};

} // namespace mdash
