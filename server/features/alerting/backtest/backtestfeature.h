#pragma once

#include "features/alerting/backtest/previewroutes.h"
#include "features/datasources/queries/queriesfeature.h"

#include <future>
#include <list>

namespace mdash {

struct BacktestPlan;

/// Runs backtests on dedicated threads, so that they do not block request workers. Thread-safe.
class BacktestNode final : public NodePart
{
public:
    using Dependencies = Uses<QueriesNode>;
    BacktestNode(NodeBase &node, Dependencies deps) : m_node(node), m_queries(deps.get<QueriesNode>()) {}
    ~BacktestNode() override { stop(); }
    void stop() override;

    /// Fails with TooManyRequests while other backtests are running. @p isUnwanted may be null.
    [[nodiscard]] Reply run(std::shared_ptr<const BacktestPlan> plan, std::shared_ptr<const std::atomic<bool>> isUnwanted);

private:
    NodeBase &m_node;
    QueriesNode &m_queries;
    std::atomic<bool> m_isStopping{false};
    std::mutex m_mutex; // guards m_running
    std::list<std::future<void>> m_running;
};

class BacktestWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<BacktestNode, AlertingWorker, QueriesWorker>;
    BacktestWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

private:
    Reply runBacktest(const Request &request, const Principal &caller);
    Result<void> readWindow(BacktestPlan &plan, const JsonValue &body, OrgId orgId);
    Result<void> readRule(BacktestPlan &plan, const JsonValue &body, const Principal &caller);
    Result<void> findSources(BacktestPlan &plan, const Principal &caller);

    Database &m_database;
    const std::string m_rootUrl;
    BacktestNode &m_node;
    AlertingWorker &m_alerting;
    QueryService &m_queries;
    PreviewRoutes m_previews;
};

} // namespace mdash
