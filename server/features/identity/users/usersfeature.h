#pragma once

#include "features/identity/organisations/organisationsfeature.h"
#include "features/identity/users/adminusersroutes.h"
#include "features/identity/users/firststart.h"
#include "features/identity/users/signedinuserroutes.h"
#include "features/identity/users/usersroutes.h"

namespace mdash {

[[nodiscard]] NewUserPolicy newUserPolicy(const Settings &settings);

struct UsersNode final : NodePart
{
    explicit UsersNode(NodeBase &node);
    void onNewDatabase() override { firstStart.prepare(); }
    Result<void> onSchema(Database &database) override { return firstStart.run(database); }

    PasswordHasher hasher;
    const NewUserPolicy newUsers;
    FirstStart firstStart;
};

struct UsersWorker final : WorkerPart
{
    using Dependencies = Uses<UsersNode, PeopleWorker, OrganisationsWorker>;
    UsersWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

    UsersService service;
    UsersRoutes routes;
    AdminUsersRoutes adminRoutes;
    SignedInUserRoutes signedInRoutes;
};

} // namespace mdash
