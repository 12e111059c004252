#pragma once

#include "features/accesscontrol/accesscontrolroutes.h"
#include "features/accesscontrol/objectpermissionsroutes.h"
#include "features/dashboards/dashboardsfeature.h"
#include "features/folders/foldersfeature.h"
#include "features/serviceaccounts/serviceaccountsfeature.h"

namespace mdash {

struct AccessControlWorker
{
    using Needs = Uses<PermissionsWorker, FoldersWorker, DashboardsWorker, TeamsWorker, ServiceAccountsWorker>;
    AccessControlWorker(WorkerBase &worker, Needs needs)
        : routes(needs.get<PermissionsWorker>().service, needs.get<FoldersWorker>().service, needs.get<DashboardsWorker>().service,
                 needs.get<TeamsWorker>().service, needs.get<ServiceAccountsWorker>().service),
          objectRoutes(needs.get<FoldersWorker>().service, needs.get<DashboardsWorker>().service, needs.get<PermissionsWorker>().service,
                       worker.node.subUrl())
    {}
    void declare(Router &router)
    {
        routes.declare(router);
        objectRoutes.declare(router);
    }

    AccessControlRoutes routes;
    ObjectPermissionsRoutes objectRoutes;
};

} // namespace mdash
