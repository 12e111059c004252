#include "features/signin/ldap/ldapaccounts.h"

#include "base/try.h"

namespace mdash {

Result<LdapAccounts::Outcome> LdapAccounts::update(const LinkedLdapUser &linked, const std::optional<LdapUser> &found,
                                                   const SyncCause &cause)
{
    const bool isTheirs = found && linked.isLinkedTo(found->entry);
    // Without a stable id, only the login leads to an entry that was moved.
    const bool mayBeTheirs = isTheirs || (found && std::ranges::all_of(linked.links, &QString::isEmpty, &LdapLink::stableId));
    if (mayBeTheirs && found->isMarkedDisabled) {
        TRY(sync.disableMarked(linked.id, ldapMethod));
        return Outcome::SignedOut;
    }
    if (found && found->mapping) {
        if (linked.isDisabled && !linked.isDisabledBySync)
            return Outcome::Updated;
        const Result<bool> updated = sync.resync(linked.id, found->user, cause);
        if (updated || updated.error().code != ErrorCode::Unauthenticated)
            return updated.map([](bool isUpdated) { return isUpdated ? Outcome::Updated : Outcome::OtherMethod; });
        if (isTheirs)
            return fail(ErrorCode::InvalidInput, updated.error().detail); // the caller is not the one who is refused
    }
    const bool decides = TRY(sync.isDecidedBy(linked.id, ldapMethod));
    return decides ? Outcome::NoAccess : Outcome::OtherMethod;
}

Result<bool> LdapAccounts::disable(const LinkedLdapUser &linked)
{
    if (linked.isDisabled)
        return true;
    return sync.disableMissing(linked.id, ldapMethod);
}

} // namespace mdash
