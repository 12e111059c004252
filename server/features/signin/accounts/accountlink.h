#pragma once

#include "features/identity/people/identitiesstore.h"
#include "features/identity/people/user.h"
#include "features/signin/accounts/externaluser.h"

namespace mdash {

/// The rules for linking an external user to an account. Opens no transactions.
class AccountLink
{
public:
    AccountLink(Database &database, const ExternalUser &external) : m_database(database), m_external(external) {}

    /// The user's existing link, which may have a previous subject or lack the stable id.
    [[nodiscard]] Result<std::optional<LinkedIdentity>> find();
    /// Whether a user without a link may have @p candidate, which has their login or address. The caller has locked it.
    [[nodiscard]] Result<bool> mayTake(const User &candidate);
    /// Whether the account is already linked to the same person under another subject, so that a new link need not end its sessions.
    [[nodiscard]] Result<bool> isAlreadyTheirs(const User &account);

    /// Replaces links that were imported without a subject, and those of removed subjects. Returns false if the user is already linked.
    Result<bool> create(UserId userId);
    /// Stores the current subject and stable id in the result of find().
    Result<void> update(const LinkedIdentity &link);

private:
    [[nodiscard]] bool isSameIdentity(const LinkedIdentity &link) const;
    [[nodiscard]] bool isRemoved(const LinkedIdentity &link) const;
    [[nodiscard]] bool isReplaceable(const LinkedIdentity &link) const;
    [[nodiscard]] bool hasSameLogin(const User &account) const;
    Result<void> freeSubject();

    Database &m_database;
    const ExternalUser &m_external;
    IdentitiesStore m_identities{m_database};
};

/// Removes a listed conflict, after linking its subject to its user if @p links is set. Returns that user, or fails with NotFound.
/// Linking ends the user's sessions, except @p kept.
Result<UserId> resolveIdentityConflict(Database &database, Transaction &transaction, qint64 id, bool links, SessionId kept);

} // namespace mdash
