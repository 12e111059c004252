#include "features/signin/ldap/ldapaccounts.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> LdapAccounts::update(const LinkedLdapUser &linked, ExternalUser found, const SyncCause &cause)
{
    if (linked.isDisabled && !linked.isDisabledBySync)
        return {};
    found.allowsSignUp = false;
    const Result<UserId> updated = sync.apply(found, cause);
    if (!updated && updated.error().code == ErrorCode::Unauthenticated) // the caller is not the one who is refused
        return fail(ErrorCode::InvalidInput, updated.error().detail);
    const UserId id = TRY(updated);
    if (id != linked.id)
        return fail(ErrorCode::InvalidInput, userText("ldap.otherUser", u"the LDAP entry \"%1\" belongs to another user"_s, found.subject));
    return {};
}

Result<bool> LdapAccounts::disable(const LinkedLdapUser &linked)
{
    if (linked.isDisabled)
        return true;
    if (m_policy.get()->isAdministratorLogin(linked.login))
        return false;
    return sync.disableMissing(linked.id, ldapMethod);
}

} // namespace mdash
