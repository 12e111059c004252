#pragma once

#include "features/organisations/organisationsfeature.h"
#include "features/users/adminusersroutes.h"
#include "features/users/firststart.h"
#include "features/users/signedinuserroutes.h"
#include "features/users/usersroutes.h"

namespace mdash {

struct UsersNode
{
    explicit UsersNode(NodeBase &node);
    void onNewDatabase() { firstStart.prepare(); }
    Result<void> onSchema(Database &database) { return firstStart.run(database); }

    PasswordHasher hasher;
    const NewUserPolicy newUsers;
    FirstStart firstStart;
};

struct UsersWorker
{
    using Needs = Uses<UsersNode, PeopleWorker, OrganisationsWorker>;
    UsersWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);

    UsersService service;
    UsersRoutes routes;
    AdminUsersRoutes adminRoutes;
    SignedInUserRoutes signedInRoutes;
};

} // namespace mdash
