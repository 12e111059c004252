#pragma once

#include "features/datasources/correlations/correlationsroutes.h"
#include "features/datasources/datasources/datasourcesfeature.h"

namespace mdash {

struct CorrelationsWorker final : WorkerPart
{
    using Dependencies = Uses<DataSourcesWorker>;
    CorrelationsWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database), service(store, deps.get<DataSourcesWorker>().service), routes(service)
    {}
    void declare(Router &router) override { routes.declare(router); }
    void declareReferences(References &references) override;

    CorrelationsStore store;
    CorrelationsService service;
    CorrelationsRoutes routes;
};

} // namespace mdash
