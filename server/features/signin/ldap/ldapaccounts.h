#pragma once

#include "features/identity/people/signinpolicy.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/ldap/ldapstore.h"

namespace mdash {

/// Applies the result of a lookup to a user who is already linked.
class LdapAccounts
{
public:
    LdapAccounts(Database &database, const AccountOptions &options, const CurrentSignInPolicy &policy)
        : store(database), sync(database, options), m_policy(policy)
    {}

    /// Never creates a user, and leaves alone one whom an administrator has disabled.
    Result<void> update(const LinkedLdapUser &linked, ExternalUser found, const SyncCause &cause);
    /// Returns whether the user is now disabled. The configured administrator and the last server administrator never are.
    Result<bool> disable(const LinkedLdapUser &linked);

    LdapStore store;
    AccountSync sync;

private:
    const CurrentSignInPolicy &m_policy;
};

} // namespace mdash
