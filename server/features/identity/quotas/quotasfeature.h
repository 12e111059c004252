#pragma once

#include "features/quotas/quotasroutes.h"
#include "platform/feature/workerbase.h"

namespace mdash {

/// `[quota]`.
struct QuotasNode
{
    explicit QuotasNode(NodeBase &node);

    const QuotaSettings settings;
};

struct QuotasWorker
{
    using Needs = Uses<QuotasNode>;
    QuotasWorker(WorkerBase &worker, Needs needs)
        : store(worker.database), service(store, needs.get<QuotasNode>().settings), routes(service)
    {}
    void declare(Router &router) { routes.declare(router); }

    QuotasStore store;
    QuotasService service;
    QuotasRoutes routes;
};

} // namespace mdash
