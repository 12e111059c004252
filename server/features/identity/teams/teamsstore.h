#pragma once

#include "features/identity/people/namesstore.h"
#include "features/identity/teams/team.h"
#include "platform/storage/database.h"

#include <map>
#include <set>

namespace mdash {

/// Rows of team and team_member.
class TeamsStore
{
public:
    explicit TeamsStore(Database &database, NameIndexCache *kept = nullptr) : m_database(database), m_names(database, kept) {}

    [[nodiscard]] Result<std::optional<Team>> find(OrgId orgId, TeamId id);
    [[nodiscard]] Result<std::optional<Team>> findByUid(OrgId orgId, const QString &uid);

    struct Filter
    {
        QString query{};     // part of the name
        QString name{};      // exact; empty: any
        UserId memberOnly{}; // only teams of this user
        qint64 offset = 0;
        qint64 limit = 1'000;
    };
    /// In order of name.
    [[nodiscard]] Result<ListPage<Team>> list(OrgId orgId, const Filter &filter);

    /// @p administrator becomes a member, if set. Fails with Conflict if the name is taken.
    Result<Team> insert(OrgId orgId, const QString &name, const QString &email, UserId administrator);
    /// False if there is no such team. Fails with Conflict if the name is taken.
    Result<bool> update(OrgId orgId, TeamId id, const QString &name, const QString &email);
    Result<bool> remove(OrgId orgId, TeamId id);

    [[nodiscard]] Result<ListPage<TeamMember>> members(OrgId orgId, TeamId id, const ListFilter &filter);
    [[nodiscard]] Result<std::optional<TeamPermission>> permissionOf(OrgId orgId, TeamId id, UserId userId);
    /// Those of @p userIds who are members of the organisation.
    [[nodiscard]] Result<std::set<UserId>> inOrganisation(OrgId orgId, const SqlValues &userIds);
    /// Fails with Conflict if the user is a member already.
    Result<void> addMember(OrgId orgId, TeamId id, UserId userId, TeamPermission permission);
    Result<bool> setPermission(OrgId orgId, TeamId id, UserId userId, TeamPermission permission);
    Result<bool> removeMember(OrgId orgId, TeamId id, UserId userId);
    using MemberChanges = std::vector<std::pair<UserId, std::optional<TeamPermission>>>;
    /// Sets each permission, whether the user was a member or not, or ends the membership for nullopt; all or none.
    Result<void> changeMembers(OrgId orgId, TeamId id, const MemberChanges &changes);
    /// The members become exactly @p members. Synced members who stay remain synced.
    Result<void> replaceMembers(OrgId orgId, TeamId id, const std::vector<std::pair<UserId, TeamPermission>> &members);
    /// Lets team sync remove these members. Ignores users who are not members.
    Result<void> markSynced(TeamId id, const std::vector<UserId> &users, const QString &method = {});

private:
    Result<void> insertMember(OrgId orgId, TeamId id, UserId userId, TeamPermission permission);
    Result<void> writeMembers(OrgId orgId, TeamId id, const std::map<UserId, std::optional<TeamPermission>> &changes);
    Database &m_database;
    NamesStore m_names;
};

} // namespace mdash
