#pragma once

#include "features/content/contentfeature.h"
#include "features/permissions/permissionsfeature.h"
#include "features/search/searchroutes.h"

namespace mdash {

struct SearchWorker
{
    using Needs = Uses<ContentNode, ContentWorker, PermissionsWorker>;
    SearchWorker(WorkerBase &worker, Needs needs)
        : service(needs.get<ContentWorker>().tree, needs.get<ContentNode>().catalogue, needs.get<ContentWorker>().dashboards,
                  needs.get<PermissionsWorker>().service),
          routes(service, worker.node.subUrl())
    {}
    void declare(Router &router) { routes.declare(router); }

    SearchService service;
    SearchRoutes routes;
};

} // namespace mdash
