#pragma once

#include "features/identity/people/namesstore.h"
#include "features/identity/people/organisation.h"
#include "platform/storage/database.h"

namespace mdash {

/// Rows of org_user: who belongs to which organisation, as what. Service accounts have rows too; lists leave them out.
class MembersStore
{
public:
    explicit MembersStore(Database &database, NameIndexCache *kept = nullptr, const CurrentSignInPolicy *policy = nullptr)
        : m_database(database), m_names(database, kept), m_policy(policy)
    {}

    /// By login, e-mail address or name, in order of login.
    [[nodiscard]] Result<ListPage<OrgMember>> list(OrgId orgId, const ListFilter &filter);
    [[nodiscard]] Result<std::optional<OrgRole>> roleOf(OrgId orgId, UserId userId);
    /// In order of name.
    [[nodiscard]] Result<std::vector<Membership>> membershipsOf(UserId userId);

    /// Fails with Conflict if the user is a member already. Who had no organisation is now active in this one.
    Result<void> add(OrgId orgId, UserId userId, OrgRole role);

    enum class Change { Done, NoMember, LastAdministrator };
    /// The check for the last administrator and the change are one: parallel calls leave one administrator.
    Result<Change> setRole(OrgId orgId, UserId userId, OrgRole role);
    Result<Change> remove(OrgId orgId, UserId userId);

    // The same operations as part of the caller's transaction.
    Result<void> add(Transaction &transaction, OrgId orgId, UserId userId, OrgRole role);
    Result<Change> setRole(Transaction &transaction, OrgId orgId, UserId userId, OrgRole role);
    Result<Change> remove(Transaction &transaction, OrgId orgId, UserId userId);

private:
    Result<std::optional<Change>> wouldNotLeaveAnAdministrator(OrgId orgId, UserId userId);
    Database &m_database;
    NamesStore m_names;
    const CurrentSignInPolicy *m_policy;
};

} // namespace mdash
