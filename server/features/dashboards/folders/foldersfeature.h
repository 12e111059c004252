#pragma once

#include "features/content/contentfeature.h"
#include "features/folders/foldersroutes.h"
#include "features/permissions/permissionsfeature.h"

namespace mdash {

struct FoldersWorker
{
    using Needs = Uses<ContentNode, ContentWorker, PermissionsWorker>;
    FoldersWorker(WorkerBase &worker, Needs needs)
        : service(worker.database, needs.get<ContentWorker>().folders, needs.get<ContentWorker>().dashboards,
                  needs.get<ContentWorker>().tree, needs.get<ContentNode>().catalogue, needs.get<PermissionsWorker>().service),
          routes(service, worker.node.subUrl())
    {}
    void declare(Router &router) { routes.declare(router); }

    FoldersService service;
    FoldersRoutes routes;
};

} // namespace mdash
