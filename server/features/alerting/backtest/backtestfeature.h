#pragma once

#include "features/alerting/rehearsal/previewroutes.h"
#include "features/queries/queriesfeature.h"

#include <future>
#include <list>

namespace mdash {

struct RehearsalPlan;

/// Runs rehearsals on threads of their own, so that they keep no worker from requests. Thread-safe.
class RehearsalNode
{
public:
    using Needs = Uses<QueriesNode>;
    RehearsalNode(NodeBase &node, Needs needs) : m_node(node), m_queries(needs.get<QueriesNode>()) {}
    ~RehearsalNode() { stop(); }
    void stop();

    /// Fails with TooManyRequests while others run. @p isUnwanted may be null.
    [[nodiscard]] Reply run(std::shared_ptr<const RehearsalPlan> plan, std::shared_ptr<const std::atomic<bool>> isUnwanted);

private:
    NodeBase &m_node;
    QueriesNode &m_queries;
    std::atomic<bool> m_isStopping{false};
    std::mutex m_mutex; // guards m_running
    std::list<std::future<void>> m_running;
};

class RehearsalWorker
{
public:
    using Needs = Uses<RehearsalNode, AlertingWorker, QueriesWorker>;
    RehearsalWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);

private:
    Reply rehearse(const Request &request, const Principal &caller);
    Result<void> readWindow(RehearsalPlan &plan, const JsonValue &body, OrgId orgId);
    Result<void> readRule(RehearsalPlan &plan, const JsonValue &body, const Principal &caller);
    Result<void> findSources(RehearsalPlan &plan, OrgId orgId);

    Database &m_database;
    const std::string m_rootUrl;
    RehearsalNode &m_node;
    AlertingWorker &m_alerting;
    QueryService &m_queries;
    PreviewRoutes m_previews;
};

} // namespace mdash
