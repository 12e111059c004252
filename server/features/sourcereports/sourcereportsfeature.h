#pragma once

#include "features/queries/queriesfeature.h"
#include "features/sourcereports/sourcereportsroutes.h"

namespace mdash {

class EventBus;

struct SourceReportsWorker;

/// Checks a data source when any node asks all of them, and gathers the answers to this node's own questions.
class SourceReportsNode
{
public:
    using Needs = Uses<QueriesNode>;
    using Worker = SourceReportsWorker;

    SourceReportsNode(NodeBase &node, Needs needs);
    void follow(EventBus &bus);
    void attach(PostTo<Worker> toWorker);
    void stop() { attach(nullptr); }
    void tick();

    const std::shared_ptr<HealthRounds> rounds;

private:
    void answer(Worker &worker, const QString &question);
    void post(std::function<void(Worker &)> job);

    NodeBase &m_node;
    SourceLoads &m_loads;
    std::mutex m_mutex; // guards m_post
    PostTo<Worker> m_post;
};

struct SourceReportsWorker
{
    using Needs = Uses<SourceReportsNode, DataSourcesWorker, QueriesWorker>;
    SourceReportsWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router) { routes.declare(router); }

    Database &database;
    QueryService &queries;
    SourceReportsRoutes routes;
};

} // namespace mdash
