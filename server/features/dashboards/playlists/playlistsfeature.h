#pragma once

#include "features/playlists/playlistsroutes.h"
#include "features/search/searchfeature.h"

namespace mdash {

struct PlaylistsWorker
{
    using Needs = Uses<SearchWorker>;
    PlaylistsWorker(WorkerBase &worker, Needs needs)
        : service(worker.database), routes(service, needs.get<SearchWorker>().service, worker.node.subUrl())
    {}
    void declare(Router &router) { routes.declare(router); }

    PlaylistsService service;
    PlaylistsRoutes routes;
};

} // namespace mdash
