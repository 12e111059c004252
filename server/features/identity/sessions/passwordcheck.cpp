#include "features/identity/sessions/passwordcheck.h"

#include "base/try.h"
#include "features/identity/people/externalaccount.h"
#include "features/identity/sessions/passwordchain.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// Attempts count against one password, so a new one works at once, however it was set.
QString throttledName(const QString &login, const std::optional<QString> &phc)
{
    return phc ? login.trimmed() + u'\n' + *phc : login;
}

} // namespace

Result<PasswordCheck::Outcome> PasswordCheck::check(const QString &login, const Secret &password, OrgId wantedOrg,
                                                    const std::string &address, std::optional<VerifiedPasswords::Instant> signInStart)
{
    auto stored = TRY(m_store.findCredentials(login, wantedOrg));
    const std::optional<QString> phc = stored ? usableHashOf(*stored) : std::nullopt;
    const std::optional<PasswordDirectory> directory = m_directory ? m_directory() : std::nullopt;
    const QByteArray scope =
        directory ? QByteArray::number(directory->version).append(signInStart ? " form " : " basic ").append(login.toUtf8()) : QByteArray();
    // A remembered verdict skips the throttle, so other networks must not be able to guess against it.
    const QByteArray key = m_passwords.keyFor(login, phc, password, networkOf(address).toHex().append(' ').append(scope));
    // A server administrator with a local password must not wait for a directory that hangs.
    const bool isLocalFirst = phc && stored->identity.isServerAdmin;
    const auto verdict = directory && signInStart ? m_passwords.take(key, *signInStart) : m_passwords.take(key);
    if (!verdict)
        return later(key, {login, password, address, signInStart.has_value()}, phc, directory, isLocalFirst);

    const DirectoryVerdict &external = verdict->directory;
    if (external.userId.isSet() && (!stored || stored->identity.userId != external.userId))
        stored = TRY(m_store.findCredentials(external.userId, wantedOrg));
    const bool comesIn = verdict->matches && stored && !stored->identity.isDisabled;
    if (phc || !external.isOutage)
        TRY(count(*verdict, comesIn, throttledName(login, phc), address));
    else if (verdict->isFresh)
        TRY(m_throttle.refund(login, address));
    if (external.refusal)
        return tl::unexpected(*external.refusal);
    if (verdict->isRefusal) // the same for every password and every name, so it reveals neither
        return fail(ErrorCode::Unauthenticated,
                    userText("auth.throttled", u"Too many failed attempts. Wait a few minutes, then sign in again."_s),
                    u"login.throttled"_s);
    Outcome outcome;
    if (comesIn)
        outcome.credentials = stored;
    outcome.outdated = verdict->isFresh && verdict->outdated;
    return outcome;
}

std::optional<QString> PasswordCheck::usableHashOf(const Credentials &stored) const
{
    const auto policy = m_policy.get();
    const bool isExternal =
        !policy->isAdministratorLogin(stored.identity.login) && // even after a provider has demoted that user
        externalAccountOf(*policy, stored.linkedMethods, stored.identity.login, stored.identity.isServerAdmin).isExternal;
    return policy->allowsLocalPasswords && !isExternal && stored.passwordHash != QString() ? stored.passwordHash : std::nullopt;
}

/// A wrong password that is remembered counts like one that is hashed: whoever repeats it is guessing, too.
Result<void> PasswordCheck::count(const VerifiedPasswords::Verdict &verdict, bool comesIn, const QString &login, const std::string &address)
{
    if (comesIn)
        return verdict.isFresh ? m_throttle.onSuccess(login, address) : Result<void>();
    if (verdict.isRefusal)
        return {};
    const auto admitted = verdict.isFresh ? Result<bool>(true) : m_throttle.admit(login, address);
    return admitted.and_then([&](bool isCounted) { return isCounted ? m_throttle.onFailure(login) : Result<void>(); });
}

Result<PasswordCheck::Outcome> PasswordCheck::later(const QByteArray &key, const PasswordAttempt &attempt,
                                                    const std::optional<QString> &phc, const std::optional<PasswordDirectory> &directory,
                                                    bool isLocalFirst)
{
    Outcome outcome;
    outcome.wait = m_passwords.join(key);
    if (outcome.wait)
        return outcome;
    const auto admitted = m_throttle.admit(throttledName(attempt.login, phc), attempt.address);
    if (!admitted) {
        m_passwords.abandon(key, admitted.error());
        return tl::unexpected(admitted.error());
    }
    if (!*admitted)
        outcome.wait = m_passwords.refuse(key, m_delay(m_hasher.typicalTime()));
    else if (directory)
        outcome.wait = m_passwords.await(key, verifyInTurn({attempt, m_hasher, phc, *directory, isLocalFirst}));
    else
        outcome.wait = m_passwords.verify(key, attempt.password, phc);
    return outcome;
}

} // namespace mdash
