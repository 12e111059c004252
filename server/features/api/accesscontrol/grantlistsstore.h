#pragma once

#include "api/accesssummaries.h"
#include "features/identity/permissions/securedobject.h"
#include "platform/storage/database.h"

namespace mdash {

/// Reads the team members and grants of an organisation in bulk.
class GrantListsStore
{
public:
    explicit GrantListsStore(Database &database) : m_database(database) {}

    /// All teams that have members, sorted by name.
    [[nodiscard]] Result<std::vector<TeamRoster>> rosters(OrgId orgId);
    /// Folder grants come first. Sorted by title.
    [[nodiscard]] Result<std::vector<TeamGrant>> grantsOf(OrgId orgId, TeamId teamId);
    /// Reads every grant on a folder or dashboard, without names. One with Right::None removes the default of a role.
    Result<void> forEachGrant(OrgId orgId, const std::function<void(const ObjectGrant &)> &read);

private:
    Database &m_database;
};

} // namespace mdash
