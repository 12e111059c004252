#pragma once

#include "features/identity/people/peoplefeature.h"
#include "features/identity/teams/teamgroupsroutes.h"
#include "features/identity/teams/teammembersroutes.h"
#include "features/identity/teams/teamsroutes.h"

namespace mdash {

struct TeamsWorker final : WorkerPart
{
    using Dependencies = Uses<PeopleWorker>;
    TeamsWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database, &deps.get<PeopleWorker>().indexes), service(store, deps.get<PeopleWorker>().users), routes(service),
          membersRoutes(service), groups(worker.database), groupsRoutes(service, groups)
    {}
    void declare(Router &router) override
    {
        routes.declare(router);
        membersRoutes.declare(router);
        groupsRoutes.declare(router);
    }
    void declareReferences(References &references) override;

    TeamsStore store;
    TeamsService service;
    TeamsRoutes routes;
    TeamMembersRoutes membersRoutes;
    TeamGroupsStore groups;
    TeamGroupsRoutes groupsRoutes;
};

} // namespace mdash
