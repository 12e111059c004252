#include "features/signin/accounts/accountlink.h"

#include "base/try.h"
#include "features/identity/people/usersstore.h"
#include "features/signin/accounts/syncstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// The proxy's subjects are logins, which ignore the letter case. An OAuth provider that sends no id has the address as its subject.
bool AccountLink::isSameIdentity(const LinkedIdentity &link) const
{
    if (link.method != m_external.method)
        return false;
    if (!link.stableId.isEmpty() && !m_external.stableId.isEmpty())
        return link.stableId == m_external.stableId;
    return link.subject.compare(m_external.subject, link.method == "authproxy"_L1 ? Qt::CaseInsensitive : Qt::CaseSensitive) == 0 ||
           (link.method.startsWith("oauth_"_L1) && link.subject == "mailto:"_L1 + m_external.email.toLower());
}

bool AccountLink::isRemoved(const LinkedIdentity &link) const
{
    return link.method == m_external.method && m_external.removedSubjects.contains(link.stableId.isEmpty() ? link.subject : link.stableId);
}

bool AccountLink::isReplaceable(const LinkedIdentity &link) const
{
    return isRemoved(link) || (link.method == m_external.method && link.subject.isEmpty() && link.stableId.isEmpty());
}

bool AccountLink::hasSameLogin(const User &account) const
{
    return !account.login.isEmpty() && account.login.toLower() == m_external.login.trimmed().toLower();
}

Result<std::optional<LinkedIdentity>> AccountLink::find()
{
    if (!m_external.stableId.isEmpty()) {
        const auto link = TRY(m_identities.findByStableId(m_external.method, m_external.stableId));
        if (link)
            return link;
    }
    const auto link = TRY(m_identities.find(m_external.method, m_external.subject));
    return link && isSameIdentity(*link) ? link : std::nullopt;
}

/// A login matches only a login, and an address only an address, although the two share one namespace.
Result<bool> AccountLink::mayTake(const User &candidate)
{
    using enum ExternalUser::Lookup;
    auto links = TRY(m_identities.ofUser(candidate.id));
    std::erase_if(links, [this](const LinkedIdentity &each) { return each.method != m_external.method; });
    if (!std::ranges::all_of(links, [this](const LinkedIdentity &each) { return isSameIdentity(each) || isReplaceable(each); }))
        return false;
    if (m_external.lookup == EmailOrLogin && hasSameLogin(candidate))
        return true;
    if (candidate.isAdmin || candidate.email.isEmpty() || candidate.email.toLower() != m_external.email.trimmed().toLower())
        return false;
    if (m_external.lookup != None)
        return true;
    return m_external.isEmailVerified && std::ranges::any_of(links, [this](const LinkedIdentity &each) {
               return each.subject.isEmpty() || each.subject == m_external.subject;
           });
}

/// Without a stable id, only the login shows that an LDAP entry has moved.
Result<bool> AccountLink::isAlreadyTheirs(const User &account)
{
    const auto links = TRY(m_identities.ofUser(account.id));
    return std::ranges::any_of(links, [&](const LinkedIdentity &each) {
        return isSameIdentity(each) || (each.stableId.isEmpty() && isRemoved(each) && hasSameLogin(account));
    });
}

/// A directory can give a DN to another entry. The link of the previous entry then keeps only its stable id.
Result<void> AccountLink::freeSubject()
{
    auto holder = TRY(m_identities.find(m_external.method, m_external.subject));
    if (!holder || holder->stableId == m_external.stableId)
        return {};
    TRY(m_identities.unlink(*holder));
    holder->subject.clear();
    TRY(m_identities.link(*holder));
    return {};
}

Result<bool> AccountLink::create(UserId userId)
{
    const auto existing = TRY(find());
    if (existing)
        return false;
    const auto links = TRY(m_identities.ofUser(userId));
    for (const LinkedIdentity &each : links) {
        if (isReplaceable(each))
            TRY(m_identities.unlink(each));
    }
    TRY(freeSubject());
    return m_identities.link(
        {.method = m_external.method, .subject = m_external.subject, .userId = userId, .stableId = m_external.stableId});
}

Result<void> AccountLink::update(const LinkedIdentity &link)
{
    if (m_external.stableId.isEmpty() || (link.subject == m_external.subject && link.stableId == m_external.stableId))
        return {};
    if (link.subject != m_external.subject)
        TRY(freeSubject());
    return m_identities.setSubject(link, m_external.subject, m_external.stableId);
}

Result<UserId> resolveIdentityConflict(Database &database, Transaction &transaction, qint64 id, bool links, SessionId kept)
{
    const auto identity = TRY(SyncStore(database).takeConflict(id));
    const auto resolved = fail(ErrorCode::NotFound, userText("signIn.conflictNotFound", u"This conflict no longer exists."_s));
    if (!identity)
        return resolved;
    if (links) {
        const ExternalUser user{identity->method, identity->subject, identity->stableId};
        const bool isLinked = TRY(AccountLink(database, user).create(identity->userId));
        if (!isLinked)
            return resolved;
        TRY(UsersStore(database).signOut(transaction, identity->userId, u"linked"_s, kept));
    }
    return identity->userId;
}

} // namespace mdash
