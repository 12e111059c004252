#pragma once

#include "features/dashboards/dashboardsfeature.h"
#include "features/stars/starsroutes.h"

namespace mdash {

struct StarsWorker
{
    using Needs = Uses<DashboardsWorker>;
    StarsWorker(WorkerBase &worker, Needs needs) : store(worker.database), routes(store, needs.get<DashboardsWorker>().service) {}
    void declare(Router &router) { routes.declare(router); }

    StarsStore store;
    StarsRoutes routes;
};

} // namespace mdash
