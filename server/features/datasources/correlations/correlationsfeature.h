#pragma once

#include "features/correlations/correlationsroutes.h"
#include "features/datasources/datasourcesfeature.h"

namespace mdash {

struct CorrelationsWorker
{
    using Needs = Uses<DataSourcesWorker>;
    CorrelationsWorker(WorkerBase &worker, Needs needs)
        : store(worker.database), service(store, needs.get<DataSourcesWorker>().service), routes(service)
    {}
    void declare(Router &router) { routes.declare(router); }

    CorrelationsStore store;
    CorrelationsService service;
    CorrelationsRoutes routes;
};

} // namespace mdash
