#pragma once

#include "features/identity/sessions/passworddirectory.h"
#include "features/signin/ldap/ldapaccounts.h"
#include "features/signin/ldap/ldapdirectory.h"
#include "platform/work/workers.h"

namespace mdash {

/// Checks a password against the directory, and synchronises the account. One per worker, which is free while the directory is queried.
class LdapSignIn
{
public:
    LdapSignIn(LdapDirectory &directory, LdapAccounts &accounts, Worker &worker)
        : m_directory(directory), m_accounts(accounts), m_worker(worker)
    {}

    [[nodiscard]] QFuture<DirectoryVerdict> verify(const PasswordAttempt &attempt);

private:
    struct Checked
    {
        LdapAuthentication authentication;
        std::optional<LinkedLdapUser> removed; // a known user whom no server has, or whose entry is disabled
        std::optional<LdapUser> disabledEntry;
    };
    Result<void> endAccess(const Checked &checked, const SyncCause &cause);
    [[nodiscard]] DirectoryVerdict conclude(const PasswordAttempt &attempt, const Checked &checked);
    [[nodiscard]] DirectoryVerdict refuse(const PasswordAttempt &attempt, ExternalUser user, const Error &reason);

    LdapDirectory &m_directory;
    LdapAccounts &m_accounts;
    Worker &m_worker;
};

} // namespace mdash
