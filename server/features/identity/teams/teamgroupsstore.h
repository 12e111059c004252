#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Accesses the table team_group, which lists the provider's groups whose members join a team. Changes apply to the members at once.
class TeamGroupsStore
{
public:
    explicit TeamGroupsStore(Database &database) : m_database(database) {}

    /// Fails with InvalidInput if @p group cannot be stored.
    [[nodiscard]] static Result<void> validate(const QString &group);

    /// Sorted.
    [[nodiscard]] Result<std::vector<QString>> groupsOf(TeamId id);
    /// Fails with Conflict if the team already has the group.
    Result<void> add(TeamId id, const QString &group);
    /// Returns false if the team does not have the group.
    Result<bool> remove(TeamId id, const QString &group);

private:
    Database &m_database;
};

} // namespace mdash
