#pragma once

#include "features/api/accesscontrol/accesscontrolroutes.h"
#include "features/api/accesscontrol/dependantsroutes.h"
#include "features/api/accesscontrol/effectiveaccessroutes.h"
#include "features/api/accesscontrol/objectpermissionsroutes.h"
#include "features/api/accesscontrol/offboardingroutes.h"
#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/dashboards/folders/foldersfeature.h"
#include "features/identity/references/referencesfeature.h"
#include "features/identity/serviceaccounts/serviceaccountsfeature.h"

namespace mdash {

struct AccessControlWorker final : WorkerPart
{
    using Dependencies = Uses<ReferencesWorker, ContentNode, ContentWorker, PermissionsWorker, FoldersWorker, DashboardsWorker, TeamsWorker,
                              ServiceAccountsWorker, PeopleWorker>;
    AccessControlWorker(WorkerBase &worker, Dependencies deps)
        : content{deps.get<ContentWorker>().tree, deps.get<ContentNode>().catalogue},
          audiences(deps.get<ReferencesWorker>().references, deps.get<PermissionsWorker>().service, content),
          offboarding(deps.get<ReferencesWorker>().references, deps.get<PeopleWorker>()),
          routes(deps.get<PermissionsWorker>().service, deps.get<FoldersWorker>().service, deps.get<DashboardsWorker>().service,
                 deps.get<TeamsWorker>().service, deps.get<ServiceAccountsWorker>().service),
          objectRoutes(deps.get<FoldersWorker>().service, deps.get<DashboardsWorker>().service, deps.get<PermissionsWorker>().service,
                       worker.node.subUrl()),
          effectiveRoutes(deps.get<PermissionsWorker>().service, deps.get<FoldersWorker>().service, deps.get<DashboardsWorker>().service,
                          deps.get<TeamsWorker>().service, deps.get<PeopleWorker>(), audiences),
          dependantsRoutes(deps.get<ReferencesWorker>().references, offboarding, content, deps.get<TeamsWorker>().service,
                           deps.get<FoldersWorker>().service, deps.get<DashboardsWorker>().service)
    {}
    void declare(Router &router) override
    {
        routes.declare(router);
        objectRoutes.declare(router);
        effectiveRoutes.declare(router);
        dependantsRoutes.declare(router);
        offboardingRoutes.declare(router);
    }

    ContentTargets content;
    AudienceService audiences;
    OffboardingService offboarding;
    AccessControlRoutes routes;
    ObjectPermissionsRoutes objectRoutes;
    EffectiveAccessRoutes effectiveRoutes;
    DependantsRoutes dependantsRoutes;
    OffboardingRoutes offboardingRoutes{offboarding};
};

} // namespace mdash
