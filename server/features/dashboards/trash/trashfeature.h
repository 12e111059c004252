#pragma once

#include "features/dashboards/trash/trashroutes.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct ContentNode;
struct ContentWorker;
struct DashboardsWorker;
struct FoldersWorker;
struct PermissionsWorker;
struct QuotasWorker;
struct SearchWorker;

struct TrashWorker final : WorkerPart
{
    using Dependencies = Uses<ContentNode, ContentWorker, PermissionsWorker, QuotasWorker, FoldersWorker, DashboardsWorker, SearchWorker>;
    TrashWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { routes.declare(router); }

    TrashListService list;
    TrashService service;
    TrashRoutes routes{list, service};
};

} // namespace mdash
