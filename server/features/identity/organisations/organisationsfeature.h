#pragma once

#include "features/organisations/membersroutes.h"
#include "features/organisations/organisationsroutes.h"
#include "features/people/peoplefeature.h"

namespace mdash {

struct OrganisationsWorker
{
    using Needs = Uses<PeopleWorker>;
    OrganisationsWorker(WorkerBase &worker, Needs needs)
        : service(needs.get<PeopleWorker>().organisations, needs.get<PeopleWorker>().members, needs.get<PeopleWorker>().users),
          routes(service, worker.node.settings->boolean(QStringLiteral("users"), QStringLiteral("allow_org_create"))),
          membersRoutes(service, worker.node.clock)
    {}
    void declare(Router &router)
    {
        routes.declare(router);
        membersRoutes.declare(router);
    }

    OrganisationsService service;
    OrganisationsRoutes routes;
    MembersRoutes membersRoutes;
};

} // namespace mdash
