#pragma once

#include "features/nodes/nodeload.h"
#include "features/nodes/nodesroutes.h"
#include "features/selfmetrics/selfmetricsfeature.h"

namespace mdash {

struct NodesNode
{
    using Needs = Uses<SelfMetricsNode>;
    NodesNode(NodeBase &, Needs needs)
    {
        needs.get<SelfMetricsNode>().tell([this](const FigureValues &values) { load.update(values, std::chrono::steady_clock::now()); });
    }
    void report(JsonWriter &heartbeat) { heartbeat.rawMember("load", load.json()).member("shards", shards.load()); }

    NodeLoad load;
    std::atomic<int> shards{0}; // whose alert rules this node evaluates for the cluster; set by who does
};

struct NodesWorker
{
    using Needs = Uses<SelfMetricsWorker>;
    NodesWorker(WorkerBase &worker, Needs needs)
        : store(worker.database), service(store),
          routes(service, needs.get<SelfMetricsWorker>().service, worker.node.clock, worker.node.nodeId)
    {}
    void declare(Router &router) { routes.declare(router); }

    NodesStore store;
    NodesService service;
    NodesRoutes routes;
};

} // namespace mdash
