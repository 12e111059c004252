#pragma once

#include "features/dashboards/content/contentfeature.h"
#include "features/dashboards/folders/foldersroutes.h"
#include "features/identity/permissions/permissionsfeature.h"

namespace mdash {

struct FoldersWorker final : WorkerPart
{
    using Dependencies = Uses<ContentNode, ContentWorker, PermissionsWorker>;
    FoldersWorker(WorkerBase &worker, Dependencies deps)
        : service(worker.database, deps.get<ContentWorker>().folders, deps.get<ContentWorker>().dashboards, deps.get<ContentWorker>().tree,
                  deps.get<ContentNode>().catalogue, deps.get<PermissionsWorker>().service, deps.get<ContentNode>().allowsEqualTitles),
          routes(service, worker.node.subUrl())
    {}
    void declare(Router &router) override { routes.declare(router); }

    FoldersService service;
    FoldersRoutes routes;
};

} // namespace mdash
