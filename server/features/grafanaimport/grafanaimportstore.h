#pragma once

#include "features/identity/people/usersstore.h"
#include "features/identity/teams/team.h"

#include <set>

namespace mdash {

/// Topic of the event that an import has completed.
inline const QString grafanaImportTopic = QStringLiteral("grafana-import");

struct ImportRecordId
{
    OrgId orgId{}; // unset for users
    QString kind, key; // a key consists of parts that are separated by slashes
    friend bool operator<(const ImportRecordId &a, const ImportRecordId &b)
    {
        return std::tie(a.orgId, a.kind, a.key) < std::tie(b.orgId, b.kind, b.key);
    }
};

/// A row of import_record.
struct ImportRecord
{
    ImportRecordId id;
    QString name{}, localKey{}; // to report and to find the object once Grafana has deleted it
    QString theirs{}, ours{};
    [[nodiscard]] bool hasSameValues(const ImportRecord &other) const
    {
        return std::tie(name, localKey, theirs, ours) == std::tie(other.name, other.localKey, other.theirs, other.ours);
    }
};

/// An earlier version of a dashboard.
struct ImportedVersion
{
    int version = 0;
    qint64 createdAt = 0;
    UserId createdBy;
    QString message;
    std::string json;
};

/// Accesses org_origin and import_record. Also inserts users and teams with a given uid and all their memberships at once, which their own
/// stores cannot do.
class GrafanaImportStore
{
public:
    explicit GrafanaImportStore(Database &database) : m_database(database) {}

    // Progress is kept in rows of org_origin that belong to no organisation.
    [[nodiscard]] Result<bool> hasCompletedImport();
    Result<void> recordStart();
    Result<void> recordCompletion();

    [[nodiscard]] Result<std::vector<ImportRecord>> records(const QString &origin);
    /// Call in a transaction.
    Result<void> putRecords(const QString &origin, const std::vector<ImportRecord> &records);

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
    /// Call in the transaction that creates the dashboard.
    Result<void> insertVersion(DashboardId dashboard, const ImportedVersion &version);

private:
    Result<void> insertOrganisation(OrgId orgId, const QString &name);
    Result<qint64> firstId(const QString &sql, const SqlValues &values);
    Database &m_database;
};

} // namespace mdash
