#pragma once

#include "features/identity/people/identitiesstore.h"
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
    Result<void> run();

    struct Outcome
    {
        std::optional<User> before; // empty for a new user
        User after;
        std::vector<SignInRole> roles;
        SyncStore::TeamChanges teams;
        std::vector<SignInStep> steps;
        bool isNewLink = false;
        UserId conflictsWith; // set if the refusal is one that linking would resolve
    };
    [[nodiscard]] const Outcome &outcome() const { return m_outcome; }

private:
    Result<void> findAccount(const UserProfile &profile);
    Result<bool> mayLink(const User &candidate, const UserProfile &profile);
    Result<UserId> createAccount(const UserProfile &profile);
    Result<UserId> updateAccount(const User &account, UserProfile profile);
    Result<void> link(UserId userId);
    Result<void> syncRoles(UserId userId, const std::vector<Membership> &current);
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
    Outcome m_outcome;
};

} // namespace mdash
