#pragma once

#include "features/passwordresets/passwordresetsroutes.h"
#include "features/sessions/sessionsfeature.h"

namespace mdash {

struct PasswordResetsWorker
{
    using Needs = Uses<UsersNode, UsersWorker, SessionsWorker>;
    PasswordResetsWorker(WorkerBase &worker, Needs needs)
        : store(worker.database), languages(worker.database, *worker.node.settings),
          service(store, needs.get<UsersWorker>().service, needs.get<SessionsWorker>().throttle, worker.node.mailer, languages,
                  worker.node.rootUrl.toString(QUrl::FullyEncoded)),
          routes(service, needs.get<UsersNode>().hasher, worker.worker)
    {}
    void declare(Router &router) { routes.declare(router); }

    PasswordResetsStore store;
    PreferredLanguages languages;
    PasswordResetsService service;
    PasswordResetsRoutes routes;
};

} // namespace mdash
