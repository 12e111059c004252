#include "features/signin/ldap/ldapdirectory.h"

#include "base/try.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/settings/signinsettingsfeature.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<std::shared_ptr<const LdapConfig>> usableLdapConfig(const SignInSettings &settings)
{
    const MethodSettings *method = TRY(enabledLdapSettings(settings));
    if (!method->problem.isEmpty())
        return fail(ErrorCode::InvalidInput, method->problem);
    LdapConfig config = TRY(parseLdapConfig(*method));
    return std::make_shared<const LdapConfig>(std::move(config));
}

Result<std::optional<LinkedLdapUser>> holderWithOtherLinks(LdapStore store, const LdapLookup &lookup)
{
    const auto found = TRY(lookup);
    if (!found)
        return std::nullopt;
    auto holder = TRY(store.user(found->user.login.trimmed()));
    if (!holder)
        holder = TRY(store.user(found->user.email.trimmed()));
    return holder && !holder->hasExactLinkTo(found->user) ? holder : std::nullopt;
}

} // namespace

Result<const MethodSettings *> enabledLdapSettings(const SignInSettings &settings)
{
    const MethodSettings *method = settings.find(ldapMethod);
    if (!method || !method->boolean("enabled"))
        return fail(ErrorCode::InvalidInput, userText("ldap.disabled", u"LDAP is not enabled"_s));
    return method;
}

LdapDirectory::Snapshot LdapDirectory::current()
{
    const std::lock_guard lock(m_mutex);
    if (auto settings = m_settings.current(); settings != m_source) {
        m_snapshot = {m_snapshot.version + 1, usableLdapConfig(*settings)};
        // If a certificate file became unreadable after the settings were validated, the next call tries again.
        if (m_snapshot.config || !settings->usable(ldapMethod))
            m_source = std::move(settings);
    }
    return m_snapshot;
}

QFuture<LdapLookup> LdapDirectory::find(const QString &login, Worker &worker, LdapStore store)
{
    return withRemovedLinks(run([login](LdapClient &client) { return client.find(login); }), worker, store);
}

QFuture<LdapLookup> LdapDirectory::withRemovedLinks(const QFuture<LdapLookup> &pending, Worker &worker, LdapStore store)
{
    const auto promise = std::make_shared<QPromise<LdapLookup>>();
    promise->start();
    const auto finish = [promise](const LdapLookup &lookup) {
        promise->addResult(lookup);
        promise->finish();
    };
    const auto check = [this, store, finish](const LdapLookup &lookup) {
        const auto holder = holderWithOtherLinks(store, lookup);
        if (holder && *holder)
            whenFinished(run([lookup, holder](LdapClient &client) { return client.withRemovedLinks(**lookup, **holder); }), finish);
        else
            finish(holder ? lookup : tl::unexpected(holder.error()));
    };
    whenFinished(pending, [&worker, check](const LdapLookup &lookup) { worker.post([check, lookup] { check(lookup); }); });
    return promise->future();
}

void LdapDirectory::stop()
{
    m_isStopping = true;
    m_pool.stop();
}

tl::unexpected<Error> LdapDirectory::overloaded()
{
    return fail(ErrorCode::BadGateway, userText("ldap.overloaded", u"too many requests are waiting for the LDAP server"_s));
}

Error publicLdapError(const Error &cause)
{
    if (cause.code == ErrorCode::Unavailable) // the database, not the directory
        return cause;
    Error error =
        cause.code == ErrorCode::BadGateway
            ? fail(cause.code,
                   userText("ldap.unavailable", u"The LDAP server is unavailable. Try again later, or contact your administrator"_s),
                   u"ldap.unavailable"_s)
                  .value()
            : refuseSignIn(
                  userText("ldap.lookupFailed", u"The LDAP lookup failed. Your administrator can find the reason in the audit log"_s))
                  .value();
    error.reason = cause.detail;
    return error;
}

} // namespace mdash
