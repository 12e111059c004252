#pragma once

#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/dashboards/stars/starsroutes.h"

namespace mdash {

struct StarsWorker final : WorkerPart
{
    using Dependencies = Uses<DashboardsWorker>;
    StarsWorker(WorkerBase &worker, Dependencies deps) : store(worker.database), routes(store, deps.get<DashboardsWorker>().service) {}
    void declare(Router &router) override { routes.declare(router); }

    StarsStore store;
    StarsRoutes routes;
};

} // namespace mdash
