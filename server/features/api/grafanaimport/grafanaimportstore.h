#pragma once

#include "features/people/usersstore.h"
#include "features/teams/team.h"

namespace mdash {

/// Rows of org_origin; and people and teams that come with a uid and all their memberships, which their own stores cannot make at once.
class TakeoverStore
{
public:
    explicit TakeoverStore(Database &database) : m_database(database) {}

    // The id of what is not there is 0.
    [[nodiscard]] Result<OrgId> organisationOf(const QString &origin);
    [[nodiscard]] Result<UserId> userWithUid(const QString &uid);
    /// The person or service account whose login or e-mail address @p name is.
    [[nodiscard]] Result<UserId> userCalled(const QString &name);
    [[nodiscard]] Result<bool> hasTeamCalled(OrgId orgId, const QString &name);
    [[nodiscard]] Result<bool> hasTokenCalled(OrgId orgId, const QString &name);

    /// Gives the organisation @p orgId its name and origin; makes it if that is not set.
    Result<OrgId> adoptOrganisation(OrgId orgId, const QString &name, const QString &origin);
    /// Within the caller's transaction. An empty @p passwordHash is none.
    Result<UserId> insertAccount(const User &user, const QString &passwordHash, const std::map<OrgId, OrgRole> &roles);
    Result<TeamId> insertTeam(const Team &team, const std::map<UserId, TeamPermission> &members);

private:
    Result<qint64> firstId(const QString &sql, const SqlValues &values);
    Database &m_database;
};

} // namespace mdash
