#pragma once

#include "features/identity/teams/teamsyncstore.h"
#include "features/signin/accounts/accountlink.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/accounts/syncstore.h"

namespace mdash {

/// One attempt to bring an account in line with an external user, inside the caller's transaction.
class AccountUpdate
{
public:
    AccountUpdate(Database &database, Transaction &transaction, const AccountOptions &options, const ExternalUser &external)
        : m_database(database), m_transaction(transaction), m_options(options), m_external(external)
    {}

    /// Fails with Unauthenticated if the sign-in is refused, and with Conflict if another transaction wrote the same rows first.
    Result<void> signIn();
    /// As signIn(), but only for this account, which the caller has locked. A name that another user has is ignored.
    Result<void> resync(UserId userId);
    /// Takes from a refused user what the method controls. Roles become None, because leaving an organisation would also delete what
    /// was given by hand. The caller has locked the account.
    Result<void> withdraw(const User &account);

    struct Outcome
    {
        std::optional<User> before; // empty for a new user
        User after;
        std::vector<SignInRole> roles;
        TeamSyncStore::Changes teams;
        std::vector<SignInStep> steps;
        bool isNewLink = false;
        UserId conflictsWith; // set if the refusal is one that linking would resolve
    };
    [[nodiscard]] const Outcome &outcome() const { return m_outcome; }

private:
    Result<void> findAccount(const UserProfile &profile);
    Result<bool> mayLink(const User &candidate);
    Result<UserId> createAccount(const UserProfile &profile);
    Result<UserId> updateAccount(const User &account, UserProfile profile);
    Result<void> write(const UserProfile &profile);
    Result<void> link(UserId userId);
    Result<void> syncRoles(UserId userId, const std::vector<Membership> &current);
    Result<void> syncTeams(UserId userId);
    Result<void> describe(UserId userId, const std::vector<Membership> &previous);
    void note(const UserText &result) { m_outcome.steps.push_back({{}, result}); }

    Database &m_database;
    Transaction &m_transaction;
    const AccountOptions &m_options;
    const ExternalUser &m_external;
    UsersStore m_users{m_database};
    MembersStore m_members{m_database};
    OrganisationsStore m_organisations{m_database};
    IdentitiesStore m_identities{m_database};
    SyncStore m_sync{m_database};
    AccountLink m_link{m_database, m_external};
    const std::shared_ptr<const SignInPolicy> m_policy = m_options.policy.get();
    std::optional<LinkedIdentity> m_linked; // before the update
    Outcome m_outcome;
};

} // namespace mdash
