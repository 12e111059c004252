#include "features/signin/oauth/refreshwarnings.h"

#include "model/failurereason.h"

#include <QScopeGuard>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Finding refreshFinding(RefreshWarnings::Step step, const QString &provider, const UserText &reason)
{
    if (step == RefreshWarnings::Step::Tokens)
        return {.kind = u"oauth-refresh-failing"_s,
                .key = u"auth."_s + provider,
                .text = userText("signIn.refreshFailing", u"Tokens of [auth.%1] cannot be refreshed: %2"_s, provider, reason),
                .advice = userText("signIn.refreshFailingAdvice",
                                   u"Check the provider and the client secret. Sessions end after oauth_refresh_grace_period."_s)};
    return {.kind = u"oauth-claims-unknown"_s,
            .key = u"auth."_s + provider,
            .text = userText("signIn.claimsUnknown", u"A refresh could not check the roles or restrictions of [auth.%1]: %2"_s, provider,
                             reason),
            .advice = userText("signIn.claimsUnknownAdvice",
                               u"Make the provider return the claims. Until then, open sessions keep their access."_s)};
}

} // namespace

void RefreshWarnings::record(Step step, const OAuthGrant &grant, const Result<void> &result)
{
    constexpr qint64 retryMillis = 40'000; // a session in use fails again within this time, so other users do not clear its warning
    const Finding finding = refreshFinding(step, grant.provider, result ? UserText() : withFailureReason(result.error(), true).detail);
    const std::lock_guard lock(m_mutex);
    if (!result) {
        Failure &failure = m_failures[finding.id()];
        failure = {step, {.uid = grant.uid, .provider = grant.provider}};
        failure.age.start();
        return m_findings.raise(finding);
    }
    const auto last = m_failures.find(finding.id());
    if (last != m_failures.end() && (last->second.grant.uid == grant.uid || last->second.age.hasExpired(retryMillis))) {
        m_failures.erase(last);
        m_findings.clear(finding.id());
    }
}

void RefreshWarnings::review(const PostTo<GrantsStore> &post)
{
    constexpr qint64 lifetimeMillis = 3'600'000;
    std::unique_lock lock(m_mutex);
    const auto failures = m_failures;
    lock.unlock();
    if (failures.empty() || m_isReviewPosted.exchange(true))
        return;
    const bool isPosted = post([this, failures](GrantsStore &grants) {
        const auto done = qScopeGuard([this] { m_isReviewPosted = false; });
        for (const auto &[id, failure] : failures) {
            if (failure.age.hasExpired(lifetimeMillis) ||
                (failure.step == Step::Tokens && grants.isWorking(failure.grant.uid).value_or(false)))
                record(failure.step, failure.grant, {});
        }
    });
    if (!isPosted)
        m_isReviewPosted = false;
}

} // namespace mdash
