#pragma once

#include "features/contentrights/contentrightsfeature.h"
#include "features/dashboards/dashboardsfeature.h"
#include "features/folders/foldersfeature.h"
#include "features/library/libraryroutes.h"
#include "features/library/libraryupkeep.h"

namespace mdash {

struct LibraryWorker
{
    using Needs = Uses<ContentWorker, PermissionsWorker, ContentRightsWorker, FoldersWorker, DashboardsWorker>;
    LibraryWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router) { routes.declare(router); }

    LibraryStore store;
    LibraryService service;
    LibraryUpkeep upkeep;
    LibraryRoutes routes;
};

} // namespace mdash
