#pragma once

#include "features/dashboards/playlists/playlistsroutes.h"
#include "features/dashboards/search/searchfeature.h"

namespace mdash {

struct PlaylistsWorker final : WorkerPart
{
    using Dependencies = Uses<SearchWorker>;
    PlaylistsWorker(WorkerBase &worker, Dependencies deps)
        : service(worker.database), routes(service, deps.get<SearchWorker>().service, worker.node.subUrl())
    {}
    void declare(Router &router) override { routes.declare(router); }
    void declareReferences(References &references) override;

    PlaylistsService service;
    PlaylistsRoutes routes;
};

} // namespace mdash
