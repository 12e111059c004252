#pragma once

#include "features/identity/people/peoplefeature.h"
#include "features/identity/permissions/permissionsfeature.h"
#include "features/identity/serviceaccounts/apikeysroutes.h"
#include "features/identity/serviceaccounts/serviceaccountsroutes.h"
#include "features/identity/serviceaccounts/serviceaccounttokensroutes.h"

namespace mdash {

struct ServiceAccountsWorker final : WorkerPart
{
    using Dependencies = Uses<PeopleNode, PermissionsWorker>;
    ServiceAccountsWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database, &deps.get<PeopleNode>().indexes), tokensStore(worker.database),
          service(store, deps.get<PermissionsWorker>().service),
          tokens(tokensStore, worker.node.settings->integer(QStringLiteral("auth"), QStringLiteral("api_key_max_seconds_to_live"))),
          routes(service), tokensRoutes(service, tokens), apiKeysRoutes(tokens)
    {}
    void declare(Router &router) override
    {
        routes.declare(router);
        tokensRoutes.declare(router);
        apiKeysRoutes.declare(router);
    }
    void declareReferences(References &references) override;

    ServiceAccountsStore store;
    ApiTokensStore tokensStore;
    ServiceAccountsService service;
    ApiTokensService tokens;
    ServiceAccountsRoutes routes;
    ServiceAccountTokensRoutes tokensRoutes;
    ApiKeysRoutes apiKeysRoutes;
};

} // namespace mdash
