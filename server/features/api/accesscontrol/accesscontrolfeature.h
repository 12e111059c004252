#pragma once

#include "features/accesscontrol/accesscontrolroutes.h"
#include "features/accesscontrol/dependantsroutes.h"
#include "features/accesscontrol/effectiveaccessroutes.h"
#include "features/accesscontrol/objectpermissionsroutes.h"
#include "features/dashboards/dashboardsfeature.h"
#include "features/folders/foldersfeature.h"
#include "features/serviceaccounts/serviceaccountsfeature.h"

namespace mdash {

struct AccessControlWorker
{
    using Needs = Uses<PermissionsWorker, FoldersWorker, DashboardsWorker, TeamsWorker, ServiceAccountsWorker, PeopleWorker>;
    AccessControlWorker(WorkerBase &worker, Needs needs)
        : routes(needs.get<PermissionsWorker>().service, needs.get<FoldersWorker>().service, needs.get<DashboardsWorker>().service,
                 needs.get<TeamsWorker>().service, needs.get<ServiceAccountsWorker>().service),
          objectRoutes(needs.get<FoldersWorker>().service, needs.get<DashboardsWorker>().service, needs.get<PermissionsWorker>().service,
                       worker.node.subUrl()),
          effectiveRoutes(needs.get<PermissionsWorker>().service, needs.get<FoldersWorker>().service, needs.get<DashboardsWorker>().service,
                          needs.get<TeamsWorker>().service, needs.get<PeopleWorker>()),
          dependantsRoutes(worker.database, needs.get<TeamsWorker>().service, needs.get<FoldersWorker>().service,
                           needs.get<DashboardsWorker>().service)
    {}
    void declare(Router &router)
    {
        routes.declare(router);
        objectRoutes.declare(router);
        effectiveRoutes.declare(router);
        dependantsRoutes.declare(router);
    }

    AccessControlRoutes routes;
    ObjectPermissionsRoutes objectRoutes;
    EffectiveAccessRoutes effectiveRoutes;
    DependantsRoutes dependantsRoutes;
};

} // namespace mdash
