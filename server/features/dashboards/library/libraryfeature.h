#pragma once

#include "features/dashboards/contentrights/contentrightsfeature.h"
#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/dashboards/folders/foldersfeature.h"
#include "features/dashboards/library/librarymaintenance.h"
#include "features/dashboards/library/libraryroutes.h"

namespace mdash {

struct LibraryWorker final : WorkerPart
{
    using Dependencies = Uses<ContentWorker, PermissionsWorker, ContentRightsWorker, FoldersWorker, DashboardsWorker>;
    LibraryWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { routes.declare(router); }
    void declareReferences(References &references) override;

    LibraryStore store;
    LibraryService service;
    LibraryMaintenance maintenance;
    LibraryRoutes routes;
};

} // namespace mdash
