#pragma once

#include "features/people/peoplefeature.h"
#include "features/permissions/permissionsfeature.h"
#include "features/serviceaccounts/apikeysroutes.h"
#include "features/serviceaccounts/serviceaccountsroutes.h"
#include "features/serviceaccounts/serviceaccounttokensroutes.h"

namespace mdash {

struct ServiceAccountsWorker
{
    using Needs = Uses<PeopleNode, PermissionsWorker>;
    ServiceAccountsWorker(WorkerBase &worker, Needs needs)
        : store(worker.database, &needs.get<PeopleNode>().indexes), tokensStore(worker.database),
          service(store, needs.get<PermissionsWorker>().service),
          tokens(tokensStore, worker.node.settings->integer(QStringLiteral("auth"), QStringLiteral("api_key_max_seconds_to_live"))),
          routes(service), tokensRoutes(service, tokens), apiKeysRoutes(tokens)
    {}
    void declare(Router &router)
    {
        routes.declare(router);
        tokensRoutes.declare(router);
        apiKeysRoutes.declare(router);
    }

    ServiceAccountsStore store;
    ApiTokensStore tokensStore;
    ServiceAccountsService service;
    ApiTokensService tokens;
    ServiceAccountsRoutes routes;
    ServiceAccountTokensRoutes tokensRoutes;
    ApiKeysRoutes apiKeysRoutes;
};

} // namespace mdash
