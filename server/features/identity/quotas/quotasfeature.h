#pragma once

#include "features/identity/quotas/quotasroutes.h"
#include "platform/feature/workerbase.h"

namespace mdash {

/// `[quota]`.
struct QuotasNode final : NodePart
{
    explicit QuotasNode(const NodeBase &node);

    const QuotaSettings settings;
};

struct QuotasWorker final : WorkerPart
{
    using Dependencies = Uses<QuotasNode>;
    QuotasWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database), service(store, deps.get<QuotasNode>().settings), routes(service)
    {}
    void declare(Router &router) override { routes.declare(router); }

    QuotasStore store;
    QuotasService service;
    QuotasRoutes routes;
};

} // namespace mdash
