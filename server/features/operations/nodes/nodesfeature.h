#pragma once

#include "features/operations/nodes/nodeload.h"
#include "features/operations/nodes/nodesroutes.h"
#include "features/operations/selfmetrics/selfmetricsfeature.h"

namespace mdash {

struct NodesNode final : NodePart
{
    using Dependencies = Uses<SelfMetricsNode>;
    NodesNode(NodeBase &, Dependencies deps)
    {
        deps.get<SelfMetricsNode>().addListener(
            [this](const FigureValues &values) { load.update(values, std::chrono::steady_clock::now()); });
    }
    void report(JsonWriter &heartbeat) const override { heartbeat.rawMember("load", load.json()).member("shards", shards.load()); }

    NodeLoad load;
    std::atomic<int> shards{0}; // alert rule shards that this node evaluates for the cluster; set by the evaluator
};

struct NodesWorker final : WorkerPart
{
    using Dependencies = Uses<SelfMetricsWorker>;
    NodesWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database), service(store, worker.node.database.gate.get()),
          routes(service, deps.get<SelfMetricsWorker>().service, worker.node.clock, worker.node.nodeId)
    {}
    void declare(Router &router) override { routes.declare(router); }

    NodesStore store;
    NodesService service;
    NodesRoutes routes;
};

} // namespace mdash
