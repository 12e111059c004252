#pragma once

#include "features/api/accesscontrol/accesscontrolroutes.h"
#include "features/api/accesscontrol/dependantsroutes.h"
#include "features/api/accesscontrol/effectiveaccessroutes.h"
#include "features/api/accesscontrol/objectpermissionsroutes.h"
#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/dashboards/folders/foldersfeature.h"
#include "features/identity/serviceaccounts/serviceaccountsfeature.h"

namespace mdash {

struct AccessControlWorker final : WorkerPart
{
    using Dependencies = Uses<PermissionsWorker, FoldersWorker, DashboardsWorker, TeamsWorker, ServiceAccountsWorker, PeopleWorker>;
    AccessControlWorker(WorkerBase &worker, Dependencies deps)
        : routes(deps.get<PermissionsWorker>().service, deps.get<FoldersWorker>().service, deps.get<DashboardsWorker>().service,
                 deps.get<TeamsWorker>().service, deps.get<ServiceAccountsWorker>().service),
          objectRoutes(deps.get<FoldersWorker>().service, deps.get<DashboardsWorker>().service, deps.get<PermissionsWorker>().service,
                       worker.node.subUrl()),
          effectiveRoutes(deps.get<PermissionsWorker>().service, deps.get<FoldersWorker>().service, deps.get<DashboardsWorker>().service,
                          deps.get<TeamsWorker>().service, deps.get<PeopleWorker>()),
          dependantsRoutes(worker.database, deps.get<TeamsWorker>().service, deps.get<FoldersWorker>().service,
                           deps.get<DashboardsWorker>().service)
    {}
    void declare(Router &router) override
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
