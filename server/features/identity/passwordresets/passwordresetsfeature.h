#pragma once

#include "features/identity/passwordresets/addressconfirmation.h"
#include "features/identity/passwordresets/passwordresetsroutes.h"
#include "features/identity/sessions/sessionsfeature.h"

namespace mdash {

struct PasswordResetsWorker final : WorkerPart
{
    using Dependencies = Uses<UsersNode, PeopleWorker, UsersWorker, SessionsWorker>;
    PasswordResetsWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database), languages(worker.database, *worker.node.settings),
          service(store, deps.get<UsersWorker>().service, deps.get<PeopleWorker>().signInPolicy, deps.get<SessionsWorker>().throttle,
                  worker.node.mailer, languages, worker.node.rootUrl.toString(QUrl::FullyEncoded)),
          routes(service, deps.get<UsersNode>().hasher, worker.worker),
          addresses(worker.database, deps.get<SessionsWorker>().throttle, worker.node.mailer, languages,
                    worker.node.rootUrl.toString(QUrl::FullyEncoded))
    {
        deps.get<UsersWorker>().signedInRoutes.onProfileSaved = [this](UserId userId) { addresses.mailLink(userId); };
    }
    void declare(Router &router) override
    {
        routes.declare(router);
        addresses.declare(router);
    }

    PasswordResetsStore store;
    PreferredLanguages languages;
    PasswordResetsService service;
    PasswordResetsRoutes routes;
    AddressConfirmation addresses;
};

} // namespace mdash
