#pragma once

#include "features/invitations/invitationsroutes.h"
#include "features/sessions/sessionsfeature.h"

namespace mdash {

struct InvitationsWorker
{
    using Needs = Uses<UsersNode, SessionsNode, OrganisationsWorker, UsersWorker, SessionsWorker>;
    InvitationsWorker(WorkerBase &worker, Needs needs)
        : store(worker.database,
                worker.node.settings->duration(QStringLiteral("users"), QStringLiteral("user_invite_max_lifetime_duration"))),
          service(store, needs.get<UsersWorker>().service, needs.get<OrganisationsWorker>().service),
          languages(worker.database, *worker.node.settings),
          routes(service, needs.get<OrganisationsWorker>().service,
                 {worker.node.mailer, languages, worker.node.rootUrl.toString(QUrl::FullyEncoded),
                  worker.node.settings->boolean(QStringLiteral("emails"), QStringLiteral("welcome_email_on_sign_up"))},
                 needs.get<SessionsWorker>().service, needs.get<SessionsNode>().cookies, needs.get<UsersNode>().hasher, worker.worker)
    {}
    void declare(Router &router) { routes.declare(router); }

    InvitationsStore store;
    InvitationsService service;
    PreferredLanguages languages;
    InvitationsRoutes routes;
};

} // namespace mdash
