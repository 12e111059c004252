#pragma once

#include "features/people/peoplefeature.h"
#include "features/teams/teammembersroutes.h"
#include "features/teams/teamsroutes.h"

namespace mdash {

struct TeamsWorker
{
    using Needs = Uses<PeopleWorker>;
    TeamsWorker(WorkerBase &worker, Needs needs)
        : store(worker.database, &needs.get<PeopleWorker>().indexes), service(store, needs.get<PeopleWorker>().users), routes(service),
          membersRoutes(service)
    {}
    void declare(Router &router)
    {
        routes.declare(router);
        membersRoutes.declare(router);
    }

    TeamsStore store;
    TeamsService service;
    TeamsRoutes routes;
    TeamMembersRoutes membersRoutes;
};

} // namespace mdash
