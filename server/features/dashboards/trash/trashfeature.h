#pragma once

#include "features/trash/trashroutes.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct ContentNode;
struct ContentWorker;
struct DashboardsWorker;
struct FoldersWorker;
struct PermissionsWorker;
struct QuotasWorker;
struct SearchWorker;

struct TrashWorker
{
    using Needs = Uses<ContentNode, ContentWorker, PermissionsWorker, QuotasWorker, FoldersWorker, DashboardsWorker, SearchWorker>;
    TrashWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router) { routes.declare(router); }

    TrashListService list;
    TrashService service;
    TrashRoutes routes{list, service};
};

} // namespace mdash
