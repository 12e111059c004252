#pragma once

#include "features/identity/invitations/invitationsroutes.h"
#include "features/identity/invitations/onboardingroutes.h"
#include "features/identity/passwordresets/passwordresetsfeature.h"
#include "features/identity/sessions/sessionsfeature.h"

namespace mdash {

struct InvitationsWorker final : WorkerPart
{
    using Dependencies =
        Uses<UsersNode, SessionsNode, OrganisationsWorker, PeopleWorker, UsersWorker, SessionsWorker, PasswordResetsWorker>;
    InvitationsWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database,
                worker.node.settings->duration(QStringLiteral("users"), QStringLiteral("user_invite_max_lifetime_duration"))),
          service(store, deps.get<UsersWorker>().service, deps.get<PeopleWorker>().signInPolicy, deps.get<OrganisationsWorker>().service),
          languages(worker.database, *worker.node.settings),
          mails(worker.node.mailer, languages, worker.node.rootUrl.toString(QUrl::FullyEncoded),
                worker.node.settings->boolean(QStringLiteral("emails"), QStringLiteral("welcome_email_on_sign_up"))),
          routes(service, deps.get<OrganisationsWorker>().service, mails, deps.get<SessionsWorker>().service,
                 deps.get<SessionsNode>().cookies, deps.get<UsersNode>().hasher, worker.worker),
          onboarding(store, deps.get<PasswordResetsWorker>().store, deps.get<PasswordResetsWorker>().service, mails,
                     deps.get<PeopleWorker>().signInPolicy),
          onboardingRoutes(onboarding, deps.get<UsersWorker>().service, mails, worker.worker)
    {}
    void declare(Router &router) override
    {
        routes.declare(router);
        onboardingRoutes.declare(router);
    }
    void declareReferences(References &references) override;

    InvitationsStore store;
    InvitationsService service;
    PreferredLanguages languages;
    InvitationMails mails;
    InvitationsRoutes routes;
    OnboardingService onboarding;
    OnboardingRoutes onboardingRoutes;
};

} // namespace mdash
