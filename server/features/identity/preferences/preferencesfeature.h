#pragma once

#include "features/identity/preferences/preferencesroutes.h"
#include "features/identity/teams/teamsfeature.h"

namespace mdash {

struct PreferencesWorker final : WorkerPart
{
    using Dependencies = Uses<TeamsWorker>;
    PreferencesWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database), service(store), routes(service, deps.get<TeamsWorker>().service)
    {}
    void declare(Router &router) override { routes.declare(router); }
    void declareReferences(References &references) override;

    PreferencesStore store;
    PreferencesService service;
    PreferencesRoutes routes;
};

} // namespace mdash
