#include "features/signin/ldap/ldapsignin.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Directories ignore repeated spaces, invisible characters and Unicode variants. Each such spelling would have a throttle of its own.
bool isPlainLdapLogin(const QString &login)
{
    constexpr qsizetype maxLoginLength = 256;
    static const QRegularExpression invisible(u"[\\p{C}\\x{034f}\\x{1806}\\x{180b}-\\x{180d}\\x{fe00}-\\x{fe0f}\\x{fffc}]"_s);
    return !login.isEmpty() && login.size() <= maxLoginLength && !login.contains(invisible) &&
           login == login.normalized(QString::NormalizationForm_KC).simplified();
}

} // namespace

QFuture<DirectoryVerdict> LdapSignIn::verify(const PasswordAttempt &attempt)
{
    const QString login = attempt.login.trimmed();
    if (attempt.password.isEmpty() || !isPlainLdapLogin(login))
        return readyFuture(DirectoryVerdict{});
    const auto stored = m_accounts.store.user(login);
    if (!stored)
        return readyFuture(DirectoryVerdict{.refusal = stored.error(), .isOutage = true});
    const auto pending = m_directory.run([login, password = attempt.password, linked = *stored](LdapClient &client) -> Result<Checked> {
        const auto isMissing = [](const LdapLookup &lookup) { return lookup && !*lookup; };
        const LdapAuthentication result = client.authenticate(login, password);
        if (linked && (result.hasDisabledEntry || (!result.wasPasswordSent && isMissing(result.user)))) {
            if (const LdapLookup own = client.find(*linked); isMissing(own) || (own && (*own)->isMarkedDisabled))
                return Checked{result, linked, *own};
        }
        return Checked{result};
    });
    const auto entry = whenFinished(pending, [](const Result<Checked> &checked) {
        return checked.and_then([](const Checked &each) { return each.authentication.user; });
    });
    const auto completed = m_directory.withRemovedLinks(entry, m_worker, m_accounts.store);
    return continueOn(m_worker, completed, [this, attempt, pending](const LdapLookup &lookup) {
        Checked checked = pending.result().value_or(Checked());
        checked.authentication.user = lookup;
        return conclude(attempt, checked);
    });
}

Result<void> LdapSignIn::endAccess(const Checked &checked, const SyncCause &cause)
{
    if (!checked.removed) {
        const LdapLookup &accepted = checked.authentication.user;
        return accepted && *accepted ? m_accounts.sync.applyRefusal((*accepted)->user, cause.address) : Result<void>();
    }
    const auto outcome = TRY(m_accounts.update(*checked.removed, checked.disabledEntry, cause));
    if (outcome == LdapAccounts::Outcome::NoAccess)
        TRY(m_accounts.disable(*checked.removed));
    return {};
}

DirectoryVerdict LdapSignIn::conclude(const PasswordAttempt &attempt, const Checked &checked)
{
    const LdapLookup &lookup = checked.authentication.user;
    if (!lookup && !checked.authentication.wasPasswordRejected) {
        DirectoryVerdict verdict = refuse(attempt, {.method = ldapMethod, .login = attempt.login}, publicLdapError(lookup.error()));
        verdict.isOutage = lookup.error().code == ErrorCode::BadGateway && !checked.authentication.wasPasswordSent;
        return verdict;
    }
    const SyncCause cause{QString::fromStdString(attempt.address), attempt.startsSession};
    if (const auto ended = endAccess(checked, cause); !ended)
        return {.refusal = ended.error()};
    if (!lookup || !*lookup)
        return {};
    const LdapUser &found = **lookup;
    const Result<UserId> userId = found.mapping.and_then([&] { return m_accounts.sync.apply(found.user, cause); });
    return userId ? DirectoryVerdict{.userId = *userId} : refuse(attempt, found.user, userId.error());
}

DirectoryVerdict LdapSignIn::refuse(const PasswordAttempt &attempt, ExternalUser user, const Error &reason)
{
    user.isRefusedByPolicy = false; // already applied; the record is written later, perhaps after a successful sign-in
    const auto record = [this, user, reason, address = QString::fromStdString(attempt.address)] {
        m_accounts.sync.recordRefusal(user, reason, address);
    };
    return {.refusal = reason, .auditRefusal = [&worker = m_worker, record] { worker.post(record); }};
}

} // namespace mdash
