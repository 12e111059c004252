#pragma once

#include "features/identity/sessions/answerdelay.h"
#include "features/identity/sessions/loginroutes.h"
#include "features/identity/sessions/sessionauthenticator.h"
#include "features/identity/sessions/sessionsroutes.h"
#include "features/identity/users/usersfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

class EventBus;

struct SessionsNode final : NodePart, ChecksSettings, HasJobs
{
    using Dependencies = Uses<UsersNode>;
    SessionsNode(NodeBase &node, Dependencies deps);
    /// Fails if a token rotation could happen faster than a request, or if browsers would reject the cookie.
    [[nodiscard]] static Result<void> check(const Settings &settings);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void follow(EventBus &bus) override;
    void tick() override;

    const SessionTokens tokens;
    const SessionLifetimes lifetimes;
    const SessionCookies cookies;
    VerifiedPasswords passwords;
    PasswordDirectorySource directory; // set by the LDAP feature before the workers exist
    ImportedTokenHashes importedHashes;
    const HmacKey throttleKey;
    AnswerDelay delay;
    CheckedSessions checked;
    SessionCounters counters;
    AuthenticationOptions authentication;

private:
    void warnAboutUnknownProxy();

    OwnFindings &m_warnings;
    PasswordHasher &m_hasher;
    prometheus::Gauge &m_hashQueue, &m_active;
    std::vector<std::pair<prometheus::Counter *, const std::atomic<std::int64_t> *>> m_counts;
};

struct SessionsWorker final : WorkerPart
{
    using Dependencies = Uses<SessionsNode, UsersNode, PeopleWorker, UsersWorker>;
    SessionsWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;
    [[nodiscard]] Authenticator &authenticator() { return sessionAuthenticator; }
    void declareReferences(References &references) override;

    SessionsStore store;
    AuthenticationStore authenticationStore;
    LoginThrottleStore throttleStore;
    SignInCodesStore signInCodes;
    SessionsService service;
    LoginThrottle throttle;
    PasswordCheck passwords;
    SessionAuthenticator sessionAuthenticator;
    LoginRoutes loginRoutes;
    SessionsRoutes routes;
};

} // namespace mdash
