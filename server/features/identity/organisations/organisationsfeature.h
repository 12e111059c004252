#pragma once

#include "features/identity/organisations/membersroutes.h"
#include "features/identity/organisations/organisationsroutes.h"
#include "features/identity/people/peoplefeature.h"

namespace mdash {

struct OrganisationsWorker final : WorkerPart
{
    using Dependencies = Uses<PeopleWorker>;
    OrganisationsWorker(WorkerBase &worker, Dependencies deps)
        : service(deps.get<PeopleWorker>().organisations, deps.get<PeopleWorker>().members, deps.get<PeopleWorker>().users),
          routes(service, worker.node.settings->boolean(QStringLiteral("users"), QStringLiteral("allow_org_create"))),
          membersRoutes(service, worker.node.clock)
    {}
    void declare(Router &router) override
    {
        routes.declare(router);
        membersRoutes.declare(router);
    }

    OrganisationsService service;
    OrganisationsRoutes routes;
    MembersRoutes membersRoutes;
};

} // namespace mdash
