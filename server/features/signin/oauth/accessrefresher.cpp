#include "features/signin/oauth/accessrefresher.h"

#include "base/try.h"
#include "features/identity/people/identitiesstore.h"
#include "features/signin/accounts/orgmapping.h"
#include "features/signin/oauth/openid.h"
#include "features/signin/oauth/userreader.h"
#include "model/failurereason.h"
#include "platform/work/work.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

Q_DECLARE_LOGGING_CATEGORY(lcSignIn)

struct AccessRefresher::Update
{
    MethodSettings provider;
    OAuthGrant grant;
    std::function<void()> done;
    QDeadlineTimer readDeadline{25s};
    QDeadlineTimer applyDeadline{30s}; // a node that was frozen must not restore what newer claims have taken away
    ClaimedUser user;
    Result<void> admission, completeness;
};

void AccessRefresher::start(const MethodSettings &provider, const OAuthGrant &grant, std::function<void()> done)
{
    const auto update = std::make_shared<Update>(Update{provider, grant, std::move(done)});
    ++m_running;
    whenFinished(runOrRefuse(m_pool, [this, update] { return read(*update); }), [this, update](const Result<void> &result) {
        if (!result || update->user.subject.isEmpty())
            return finish(*update, result);
        applyWithRetries(update);
    });
}

/// Runs on the pool.
Result<void> AccessRefresher::read(Update &update) const
{
    ProviderClient client(m_connections, update.provider, update.readDeadline);
    const auto idToken = TRY(validateIdToken(client, update.grant.tokens, std::nullopt, update.grant.now));
    ClaimedUser &user = update.user;
    user.method = update.provider.method();
    OAuthUserReader reader(client, update.grant.tokens, idToken, user);
    update.admission = reader.readAtRefresh();
    update.completeness = reader.completeness();
    user.login = user.email = user.name = QString(); // with fewer sources than at the sign-in, these could come from other claims
    return user.isRefusedByPolicy ? Result<void>() : update.admission;
}

void AccessRefresher::applyWithRetries(const std::shared_ptr<Update> &update)
{
    const auto next = [this, update](const Result<void> &result) {
        if (result || result.error().code != ErrorCode::Unavailable || update->applyDeadline.hasExpired())
            return finish(*update, result);
        whenFinished(m_delay.after(250ms), [this, update](const Result<void> &) { applyWithRetries(update); });
    };
    if (!m_post([this, update, next](GrantsStore &grants) { next(contained([&] { return apply(grants, *update); })); }))
        next(tooBusyForSignIn());
}

Result<void> AccessRefresher::apply(GrantsStore &grants, const Update &update) const
{
    ClaimedUser user = update.user;
    const auto link = TRY(IdentitiesStore(grants.database()).find(user.method, user.subject));
    if (!link || link->userId != update.grant.userId)
        return refuseSignIn(
            userText("signIn.refreshedSubject", u"The subject of the refreshed tokens is not linked to the session's user."_s));
    if (update.applyDeadline.hasExpired())
        return tooBusyForSignIn();
    AccountSync accounts(grants.database(), m_accounts);
    const auto mapped = update.admission.and_then(
        [&] { return user.areRolesUnknown ? Result<void>() : mapOrgRoles(grants.database(), m_accounts, update.provider, user); });
    if (!mapped && user.isRefusedByPolicy) {
        TRY(grants.end(update.grant.uid, mapped.error().detail));
        return accounts.applyRefusal(user, {});
    }
    TRY(mapped);
    const bool isOutdated = TRY(grants.isOutdated(update.grant));
    if (!isOutdated)
        TRY(accounts.resync(link->userId, user));
    return {};
}

void AccessRefresher::finish(const Update &update, const Result<void> &result)
{
    const Result<void> &outcome = result ? update.completeness : result;
    if (!outcome)
        qCWarning(lcSignIn) << "OAuth token refresh could not check roles or restrictions"
                            << "provider" << update.grant.provider << "userId" << update.grant.userId.value << "error"
                            << withFailureReason(outcome.error(), true).detail;
    m_warnings.record(RefreshWarnings::Step::Claims, update.grant, outcome);
    update.done();
    --m_running;
}

} // namespace mdash
