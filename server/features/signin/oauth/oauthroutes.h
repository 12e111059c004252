#pragma once

#include "features/signin/accounts/accountsync.h"
#include "features/signin/oauth/attemptsstore.h"
#include "features/signin/oauth/grantsstore.h"
#include "features/signin/oauth/runorrefuse.h"
#include "features/signin/oauth/signincookies.h"
#include "features/signin/settings/signinsettingsfeature.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

/// /login/:provider, which starts an OAuth sign-in and receives its callback, and back-channel logout. One per worker.
class OAuthRoutes
{
public:
    struct Dependencies
    {
        const SignInSettingsNode &settings;
        const AccountOptions &accounts;
        const SignInCookies &cookies;
        const SessionCookies &sessionCookies;
        ProviderConnections &connections;
        BlockingPool &pool;
        SessionsService &sessions;
        GrantsStore &grants;
    };
    OAuthRoutes(WorkerBase &worker, const Dependencies &deps) : m_worker(worker), m_deps(deps) {}
    void declare(Router &router);

private:
    struct Flow;
    Reply signIn(const Request &request, const Principal &caller);
    Reply redirectToProvider(const std::shared_ptr<Flow> &flow);
    Result<void> prepareStart(Flow &flow);
    Result<void> prepareCallback(Flow &flow);
    Result<void> findProvider(Flow &flow) const;
    Result<void> identifyUser(Flow &flow) const;
    Result<Response> finish(Flow &flow, Result<void> result);
    Result<Response> startSession(Flow &flow);
    Response refuse(const Flow &flow, const Error &reason);
    Reply logOutByProvider(const Request &request, const Principal &caller);
    Result<void> endSessions(const QString &provider, const Jwt &logoutToken);
    [[nodiscard]] AuthorizationRequest authorizationOf(const Flow &flow) const;

    WorkerBase &m_worker;
    const Dependencies m_deps;
    SignInAttemptsStore m_attempts{m_worker.database};
    AccountSync m_accounts{m_worker.database, m_deps.accounts};
};

/// The redirect URI that is registered at the provider.
[[nodiscard]] QString oauthCallbackUrl(const NodeBase &node, const QString &provider);

/// The database's time, without a round trip.
[[nodiscard]] inline TimePoint estimatedDatabaseTime(const NodeBase &node)
{
    return node.clock.now() + node.clockOffset();
}

} // namespace mdash
