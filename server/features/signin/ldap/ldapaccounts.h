#pragma once

#include "features/signin/accounts/accountsync.h"
#include "features/signin/ldap/ldapstore.h"

namespace mdash {

/// Applies the result of a lookup to a user who is already linked.
class LdapAccounts
{
public:
    enum class Outcome {
        Updated,
        SignedOut, // the directory marks the account as disabled
        OtherMethod, // nothing has changed, because the user's latest sign-in was not with LDAP
        NoAccess, // nothing has changed yet; the caller decides whether to disable()
    };

    LdapAccounts(Database &database, const AccountOptions &options) : store(database), sync(database, options) {}

    /// Never creates a user, and leaves alone one whom an administrator has disabled.
    Result<Outcome> update(const LinkedLdapUser &linked, const std::optional<LdapUser> &found, const SyncCause &cause);
    /// Returns whether the user is now disabled. The configured administrator and the last server administrator never are.
    Result<bool> disable(const LinkedLdapUser &linked);

    LdapStore store;
    AccountSync sync;
};

} // namespace mdash
