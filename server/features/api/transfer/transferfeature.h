#pragma once

#include "features/api/transfer/transferroutes.h"
#include "features/views/panels/panelsfeature.h"

namespace mdash {

struct TransferWorker final : WorkerPart
{
    using Dependencies = Uses<PermissionsWorker, ContentWorker, FoldersWorker, DashboardsWorker, LibraryWorker, PanelsWorker>;
    TransferWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { routes.declare(router); }

    GranteeNamesStore grantees;
    TransferRoutes routes;
};

} // namespace mdash
