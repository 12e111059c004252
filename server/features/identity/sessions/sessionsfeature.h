#pragma once

#include "features/sessions/answerdelay.h"
#include "features/sessions/loginroutes.h"
#include "features/sessions/sessionauthenticator.h"
#include "features/sessions/sessionsroutes.h"
#include "features/users/usersfeature.h"
#include "platform/cluster/jobs.h"
#include "platform/cluster/mustmatch.h"

namespace mdash {

class EventBus;

struct SessionsNode
{
    using Needs = Uses<UsersNode>;
    SessionsNode(NodeBase &node, Needs needs);
    /// Fails for a rotation that could overtake a request, and for cookies that browsers would refuse.
    [[nodiscard]] static Result<void> check(const Settings &settings);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void follow(EventBus &bus);
    void tick();
    [[nodiscard]] std::vector<MustMatch> mustMatch() const;

    const SessionTokens tokens;
    const SessionLifetimes lifetimes;
    const SessionCookies cookies;
    VerifiedPasswords passwords;
    ImportedTokenHashes importedHashes;
    const HmacKey throttleKey;
    AnswerDelay delay;
    CheckedSessions checked;
    SessionCounters counters;
    AuthenticationOptions authentication;

private:
    void tellStrangeProxy();

    const QString m_cookieName;
    OwnFindings &m_findings;
    PasswordHasher &m_hasher;
    prometheus::Gauge &m_hashQueue, &m_active;
    std::vector<std::pair<prometheus::Counter *, const std::atomic<std::int64_t> *>> m_counts;
};

struct SessionsWorker
{
    using Needs = Uses<SessionsNode, UsersNode, PeopleWorker, UsersWorker>;
    SessionsWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);
    [[nodiscard]] Authenticator &authenticator() { return sessionAuthenticator; }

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
