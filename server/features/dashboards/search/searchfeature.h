#pragma once

#include "features/dashboards/content/contentfeature.h"
#include "features/dashboards/search/searchroutes.h"
#include "features/identity/permissions/permissionsfeature.h"

namespace mdash {

struct SearchWorker final : WorkerPart
{
    using Dependencies = Uses<ContentNode, ContentWorker, PermissionsWorker>;
    SearchWorker(WorkerBase &worker, Dependencies deps)
        : service(deps.get<ContentWorker>().tree, deps.get<ContentNode>().catalogue, deps.get<ContentWorker>().dashboards,
                  deps.get<PermissionsWorker>().service),
          routes(service, worker.node.subUrl())
    {}
    void declare(Router &router) override { routes.declare(router); }

    SearchService service;
    SearchRoutes routes;
};

} // namespace mdash
