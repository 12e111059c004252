#pragma once

#include "features/preferences/preferencesroutes.h"
#include "features/teams/teamsfeature.h"

namespace mdash {

struct PreferencesWorker
{
    using Needs = Uses<TeamsWorker>;
    PreferencesWorker(WorkerBase &worker, Needs needs)
        : store(worker.database), service(store), routes(service, needs.get<TeamsWorker>().service)
    {}
    void declare(Router &router) { routes.declare(router); }

    PreferencesStore store;
    PreferencesService service;
    PreferencesRoutes routes;
};

} // namespace mdash
