#pragma once

#include "features/dashboards/content/contentfeature.h"
#include "features/dashboards/library/libraryfeature.h"
#include "features/dashboards/search/searchroutes.h"
#include "features/identity/permissions/permissionsfeature.h"

namespace mdash {

struct SearchNode final : NodePart
{
    explicit SearchNode(NodeBase &) {}
    void forget() override
    {
        titles.dashboards.clear();
        titles.library.clear();
    }

    PanelTitleCaches titles;
};

struct SearchWorker final : WorkerPart
{
    using Dependencies = Uses<ContentNode, SearchNode, ContentWorker, PermissionsWorker, LibraryWorker>;
    SearchWorker(WorkerBase &worker, Dependencies deps)
        : service(deps.get<ContentWorker>().tree, deps.get<ContentNode>().catalogue, deps.get<ContentWorker>().dashboards,
                  deps.get<PermissionsWorker>().service),
          routes(service,
                 {worker.worker, worker.node.workers.executor(), service, deps.get<ContentWorker>().dashboards,
                  deps.get<LibraryWorker>().service, deps.get<SearchNode>().titles},
                 worker.node.subUrl())
    {}
    void declare(Router &router) override { routes.declare(router); }

    SearchService service;
    SearchRoutes routes;
};

} // namespace mdash
