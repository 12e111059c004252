#pragma once

#include "features/identity/people/usersstore.h"
#include "features/identity/teams/team.h"

#include <set>

namespace mdash {

/// Topic of the event that an import has completed.
inline const QString grafanaImportTopic = QStringLiteral("grafana-import");

/// Accesses org_origin. Also inserts users and teams with a given uid and all their memberships at once, which their own stores cannot do.
class GrafanaImportStore
{
public:
    explicit GrafanaImportStore(Database &database) : m_database(database) {}

    // Progress is kept in rows of org_origin that belong to no organisation.
    [[nodiscard]] Result<bool> hasCompletedImport();
    Result<void> recordStart();
    Result<void> recordCompletion();

    // These return the id 0 if there is no match.
    [[nodiscard]] Result<OrgId> organisationOf(const QString &origin);
    [[nodiscard]] Result<UserId> userWithUid(const QString &uid);
    /// The user or service account whose login or e-mail address is @p name.
    [[nodiscard]] Result<UserId> userNamed(const QString &name);
    [[nodiscard]] Result<bool> hasTeamNamed(OrgId orgId, const QString &name);
    [[nodiscard]] Result<bool> hasTokenNamed(OrgId orgId, const QString &name);

    /// The ids of current and deleted organisations.
    [[nodiscard]] Result<std::set<OrgId>> usedOrganisationIds();
    /// Sets the name and origin of the organisation @p orgId, and creates it first if @p isNew.
    Result<void> adoptOrganisation(OrgId orgId, bool isNew, const QString &name, const QString &origin);
    /// Runs in the caller's transaction. An empty @p passwordHash means no password.
    Result<UserId> insertAccount(const User &user, const QString &passwordHash, const std::map<OrgId, OrgRole> &roles);
    Result<TeamId> insertTeam(const Team &team, const std::map<UserId, TeamPermission> &members);

private:
    Result<void> insertOrganisation(OrgId orgId, const QString &name);
    Result<qint64> firstId(const QString &sql, const SqlValues &values);
    Database &m_database;
};

} // namespace mdash
