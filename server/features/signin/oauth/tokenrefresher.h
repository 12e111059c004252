#pragma once

#include "features/identity/people/forwardedtokens.h"
#include "features/signin/oauth/accessrefresher.h"

namespace mdash {

/// Refreshes OAuth tokens so that only one node of the cluster uses a refresh token. The README of this domain describes the protocol.
/// One per node. Thread-safe.
class TokenRefresher
{
public:
    using CurrentSettings = std::function<std::shared_ptr<const SignInSettings>()>;

    /// A session ends once its refreshes have failed for @p gracePeriod.
    TokenRefresher(ProviderConnections &connections, CurrentSettings settings, AnswerDelay &delay, Millis gracePeriod,
                   const AccountOptions &accounts, OwnFindings &findings)
        : m_connections(connections), m_settings(std::move(settings)), m_delay(delay), m_gracePeriod(gracePeriod), m_warnings(findings),
          m_access(connections, accounts, delay, m_warnings)
    {}
    /// Call before any other function.
    void attach(PostTo<GrantsStore> post)
    {
        m_access.attach(post);
        m_post = std::move(post);
    }
    void stop()
    {
        m_pool.stop();
        m_access.stop();
    }
    void reviewWarnings() { m_warnings.review(m_post); }
    [[nodiscard]] bool isBusy() const { return m_running > 0 || m_access.isBusy(); }

    /// Starts the refresh if it is due and no other request has claimed it. If the tokens have already expired, the result is a future for
    /// the request to wait for, whoever has the claim. It finishes when the claims are applied, or after a few seconds. Once a refresh has
    /// failed, requests wait only for the last attempt.
    std::optional<QFuture<Result<void>>> refreshIfDue(GrantsStore &store, const OAuthGrant &grant);
    /// Implements ForwardedTokenSource.
    [[nodiscard]] QFuture<Result<ForwardedTokens>> tokensOf(SessionId session);

private:
    struct Refresh;
    struct TokenWait;
    /// Null unless this call has claimed the refresh.
    std::shared_ptr<Refresh> startIfDue(GrantsStore &store, OAuthGrant grant);
    Result<OAuthTokens> callProvider(const Refresh &refresh);
    void storeWithRetries(const std::shared_ptr<Refresh> &refresh, const Result<OAuthTokens> &result, int attemptsLeft);
    Result<void> store(GrantsStore &grants, OAuthGrant grant, const Result<OAuthTokens> &result);
    void releaseRequests(const std::shared_ptr<Refresh> &refresh);
    void pollOutcome(const std::shared_ptr<TokenWait> &wait);
    void poll(const std::shared_ptr<TokenWait> &wait);
    Result<std::optional<ForwardedTokens>> validTokens(GrantsStore &grants, const TokenWait &wait);

    static constexpr int maxRefreshes = 32; // a claimed refresh never waits for a thread

    ProviderConnections &m_connections;
    const CurrentSettings m_settings;
    AnswerDelay &m_delay;
    const Millis m_gracePeriod;
    RefreshWarnings m_warnings;
    AccessRefresher m_access;
    PostTo<GrantsStore> m_post;
    std::atomic<int> m_running = 0; // from the claim until the result is stored
    BlockingPool m_pool{maxRefreshes, 4 * maxRefreshes};
};

} // namespace mdash
