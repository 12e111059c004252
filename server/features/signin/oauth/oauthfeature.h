#pragma once

#include "features/identity/sessions/sessionsfeature.h"
#include "features/signin/accounts/accountsfeature.h"
#include "features/signin/oauth/oauthroutes.h"
#include "features/signin/oauth/tokenrefresher.h"
#include "features/signin/settings/signinsettingsfeature.h"
#include "platform/secrets/secretsfeature.h"

namespace mdash {

struct OAuthWorker;

struct OAuthNode final : NodePartWithWorker<OAuthWorker>, HasJobs
{
    using Dependencies = Uses<AccountsNode, PeopleNode, SessionsNode, SignInSettingsNode>;
    OAuthNode(NodeBase &node, Dependencies deps);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void attach(PostTo<OAuthWorker> post) override;
    void stop() override;
    void tick() override { refresher.reviewWarnings(); }
    [[nodiscard]] bool isBusy() const override { return refresher.isBusy(); }

    const SignInCookies cookies;
    ProviderConnections connections;
    TokenRefresher refresher;
    BlockingPool pool{64, 512};
};

struct OAuthWorker final : WorkerPart
{
    using Dependencies = Uses<OAuthNode, AccountsNode, SignInSettingsNode, SessionsNode, SessionsWorker, SecretsWorker>;
    OAuthWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { routes.declare(router); }

    GrantsStore grants;
    OAuthRoutes routes;
};

} // namespace mdash
