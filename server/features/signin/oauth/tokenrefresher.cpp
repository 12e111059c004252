#include "features/signin/oauth/tokenrefresher.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "features/signin/oauth/tokenendpoint.h"
#include "model/failurereason.h"
#include "platform/storage/sqlfailure.h"
#include "platform/work/work.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

Q_DECLARE_LOGGING_CATEGORY(lcSignIn)

namespace {

constexpr auto maxOutcomeWait = 5s;

bool isRefreshAwaited(const OAuthGrant &grant)
{
    return grant.waitFrom && *grant.waitFrom <= grant.now && grant.now < *grant.waitFrom + maxOutcomeWait;
}

std::optional<TimePoint> startOfRefreshWait(const OAuthGrant &grant, Millis gracePeriod)
{
    if (grant.failingSince)
        return grant.hasFailedFor(gracePeriod) ? std::optional(grant.now) : std::nullopt;
    return std::max(grant.now, grant.expiresAt.value_or(grant.now));
}

} // namespace

struct TokenRefresher::Refresh
{
    /// Lets the request that claimed the last attempt continue.
    void release()
    {
        promise.addResult(Result<void>());
        promise.finish();
    }

    OAuthGrant grant;
    std::optional<MethodSettings> provider; // empty if it is no longer usable
    QDeadlineTimer deadline; // starts before the claim, so a node that was frozen does not call the provider after losing it
    QDeadlineTimer claimsDeadline{1min}; // later, the claims of the new tokens may be outdated
    QPromise<Result<void>> promise;
};

struct TokenRefresher::TokenWait
{
    void finish(const Result<ForwardedTokens> &result)
    {
        promise.addResult(result);
        promise.finish();
    }

    SessionId session;
    QDeadlineTimer deadline{25s}; // outlasts the claim of a node that has died
    QDeadlineTimer retryDeadline{2s}; // applies once a refresh has failed; enough for a retry that is under way
    QPromise<Result<ForwardedTokens>> promise;
};

std::optional<QFuture<Result<void>>> TokenRefresher::refreshIfDue(GrantsStore &store, const OAuthGrant &grant)
{
    const auto refresh = startIfDue(store, grant);
    if (grant.hasFailedFor(m_gracePeriod)) {
        if (refresh)
            return refresh->promise.future();
        return whenFinished(tokensOf(grant.session), [](const Result<ForwardedTokens> &tokens) {
            const bool isDecided = tokens || tokens.error().code == ErrorCode::Forbidden; // the request is then authenticated again
            return isDecided ? Result<void>() : tl::unexpected(tokens.error());
        });
    }
    if (grant.failingSince)
        return std::nullopt;
    const auto current = grant.isDue() && grant.hasExpired() ? store.ofSession(grant.session).value_or(grant) : std::optional(grant);
    if (!current || (!current->isDue() && !current->waitFrom))
        return readyFuture<Result<void>>({}); // the refresh has ended since the request read its roles
    if (!isRefreshAwaited(*current))
        return std::nullopt;
    const auto wait = std::make_shared<TokenWait>();
    wait->session = grant.session;
    wait->deadline = QDeadlineTimer(2 * maxOutcomeWait); // a later claim restarts the wait
    wait->promise.start();
    pollOutcome(wait);
    return whenFinished(wait->promise.future(),
                        [](const Result<ForwardedTokens> &done) { return done.map([](const ForwardedTokens &) {}); });
}

/// Finishes @p wait without tokens.
void TokenRefresher::pollOutcome(const std::shared_ptr<TokenWait> &wait)
{
    const auto check = [this, wait](GrantsStore &grants) {
        const auto grant = grants.ofSession(wait->session).value_or(std::nullopt);
        if (!grant || !isRefreshAwaited(*grant) || wait->deadline.hasExpired())
            return wait->finish(ForwardedTokens());
        if (grant->hasExpired())
            startIfDue(grants, *grant);
        pollOutcome(wait);
    };
    whenFinished(m_delay.after(100ms), [this, wait, check](const Result<void> &) {
        if (!m_post(check))
            wait->finish(tooBusyForSignIn());
    });
}

void TokenRefresher::releaseRequests(const std::shared_ptr<Refresh> &refresh)
{
    const bool isPosted = m_post([refresh](GrantsStore &grants) {
        static_cast<void>(grants.endWait(refresh->grant)); // if this fails, the wait runs out
        refresh->release();
    });
    if (!isPosted)
        refresh->release();
}

std::shared_ptr<TokenRefresher::Refresh> TokenRefresher::startIfDue(GrantsStore &store, OAuthGrant grant)
{
    if (!grant.isDue())
        return nullptr;
    const auto settings = m_settings();
    const MethodSettings *provider = settings->usable(grant.provider);
    // If the database rejects a write here, the request continues and a later one tries again.
    if (provider && !provider->boolean("use_refresh_token")) {
        static_cast<void>(store.postpone(grant, std::nullopt));
        return nullptr;
    }
    if (m_running >= maxRefreshes) {
        if (grant.hasExpired() && !grant.failingSince && !grant.waitFrom)
            static_cast<void>(store.postpone(grant, 0ms, grant.now)); // stays due, so a request that waits can claim it
        return nullptr;
    }
    const Millis timeout = provider ? providerTimeout(*provider) : 0ms;
    const auto refresh = std::make_shared<Refresh>();
    refresh->deadline = QDeadlineTimer(timeout);
    if (!store.postpone(grant, timeout + 3s, startOfRefreshWait(grant, m_gracePeriod)).value_or(false))
        return nullptr;
    refresh->grant = grant;
    refresh->provider = provider ? std::optional(*provider) : std::nullopt;
    refresh->promise.start();
    const auto called = m_pool.run([this, refresh] { return contained([&] { return callProvider(*refresh); }); });
    if (!called)
        return nullptr;
    ++m_running;
    constexpr int maxStoreAttempts = 2'400; // ten minutes
    whenFinished(*called,
                 [this, refresh](const Result<OAuthTokens> &result) { storeWithRetries(refresh, result, result ? maxStoreAttempts : 1); });
    return refresh;
}

Result<OAuthTokens> TokenRefresher::callProvider(const Refresh &refresh)
{
    if (!refresh.provider)
        return fail(ErrorCode::Unavailable, u"the provider is disabled or its settings are not valid"_s);
    TRY(failPoint(FailPoint::OAuthRefreshClaimed));
    ProviderClient client(m_connections, *refresh.provider, refresh.deadline);
    OAuthTokens tokens = TRY(refreshTokens(client, refresh.grant.tokens));
    TRY(failPoint(FailPoint::OAuthRefreshReceived));
    return tokens;
}

/// New tokens exist only here, so they are kept until the database accepts them.
void TokenRefresher::storeWithRetries(const std::shared_ptr<Refresh> &refresh, const Result<OAuthTokens> &result, int attemptsLeft)
{
    const auto finish = [=, this](bool isStored) {
        if (!isStored && attemptsLeft > 1)
            return whenFinished(m_delay.after(250ms),
                                [=, this](const Result<void> &) { storeWithRetries(refresh, result, attemptsLeft - 1); });
        if (isStored && result && !refresh->claimsDeadline.hasExpired()) {
            OAuthGrant refreshed = refresh->grant;
            refreshed.tokens = *result;
            m_access.start(*refresh->provider, refreshed, [this, refresh] { releaseRequests(refresh); });
        } else {
            refresh->release();
        }
        --m_running;
    };
    if (!m_post([=, this](GrantsStore &grants) { finish(contained([&] { return store(grants, refresh->grant, result); }).has_value()); }))
        finish(false);
}

Result<void> TokenRefresher::store(GrantsStore &grants, OAuthGrant grant, const Result<OAuthTokens> &result)
{
    if (result) {
        m_warnings.record(RefreshWarnings::Step::Tokens, grant, {});
        return grants.storeRefreshed(grant, *result);
    }
    grant.failingSince = grant.failingSince.value_or(grant.now);
    const Millis failingFor = grant.now - *grant.failingSince;
    const bool isRejected = result.error().code == ErrorCode::Unauthenticated;
    const bool ends = isRejected || failingFor >= m_gracePeriod;
    qCWarning(lcSignIn) << (ends ? "session ended, because its OAuth token cannot be refreshed"
                                 : "OAuth token refresh failed and will be retried")
                        << "provider" << grant.provider << "error" << withFailureReason(result.error(), true).detail;
    if (ends)
        TRY(grants.end(grant, result.error().detail));
    else
        TRY(grants.postpone(grant, std::min(std::clamp<Millis>(failingFor / 4, 2s, 20s), m_gracePeriod - failingFor)));
    if (!isRejected)
        m_warnings.record(RefreshWarnings::Step::Tokens, grant, tl::unexpected(result.error()));
    return {};
}

QFuture<Result<ForwardedTokens>> TokenRefresher::tokensOf(SessionId session)
{
    const auto wait = std::make_shared<TokenWait>();
    wait->session = session;
    wait->promise.start();
    poll(wait);
    return wait->promise.future();
}

void TokenRefresher::poll(const std::shared_ptr<TokenWait> &wait)
{
    const bool isPosted = m_post([this, wait](GrantsStore &grants) {
        const auto tokens = validTokens(grants, *wait);
        if (tokens && !*tokens)
            whenFinished(m_delay.after(200ms), [this, wait](const Result<void> &) { poll(wait); });
        else if (!tokens && tokens.error().detail == toError(SqlFailure::NotInCopy).detail)
            wait->finish(fail(ErrorCode::Unavailable,
                              userText("oauth.noTokensInOutage",
                                       u"This data source forwards your OAuth token, which is not available during a database outage"_s)));
        else
            wait->finish(tokens.map([](const std::optional<ForwardedTokens> &found) { return *found; }));
    });
    if (!isPosted)
        wait->finish(tooBusyForSignIn());
}

/// Empty while the caller has to wait for a refresh.
Result<std::optional<ForwardedTokens>> TokenRefresher::validTokens(GrantsStore &grants, const TokenWait &wait)
{
    const auto grant = TRY(grants.ofSession(wait.session));
    if (!grant) {
        const bool isWithoutOAuth = TRY(grants.isWithoutOAuth(wait.session));
        if (!isWithoutOAuth) // a query that outlasts its session must not get the stored credentials
            return fail(ErrorCode::Forbidden, userText("signIn.sessionEnded", u"Your session has ended. Sign in again."_s));
        return ForwardedTokens();
    }
    startIfDue(grants, *grant);
    const bool isLastAttempt = grant->hasFailedFor(m_gracePeriod);
    if (!isLastAttempt && (!grant->hasExpired() || !grant->refreshAt))
        return ForwardedTokens{grant->tokens.access, grant->tokens.id};
    if ((grant->failingSince && !isLastAttempt ? wait.retryDeadline : wait.deadline).hasExpired())
        return fail(
            ErrorCode::BadGateway,
            userText("signIn.refreshFailed",
                     u"Your access token has expired, and the identity provider has not refreshed it. Try again, or sign in again."_s));
    return std::nullopt;
}

} // namespace mdash
