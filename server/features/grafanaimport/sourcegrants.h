#pragma once

#include "features/identity/permissions/securedobject.h"
#include "platform/storage/foreigndatabase.h"

#include <map>

namespace mdash {

using Grants = std::map<Grantee, Right>;

/// A Grafana folder or dashboard, from legacy or unified storage.
struct SourceContent
{
    qint64 orgId = 0;
    bool isFolder = false;
    QString uid{}, folderUid{}, title{}, description{};
    std::string json{}; // dashboard JSON in any schema
    qint64 id = 0; // this and hasAcl come from the table `dashboard`
    bool hasAcl = false;
    QString problem{}; // why it is skipped
    int version = 0; // from the table `dashboard`
};

inline const QString deletedInGrafanaProblem = QStringLiteral("it is deleted in Grafana");

/// The permissions in Grafana, with Grafana's user and team ids. Since Grafana 9 they are stored in managed roles. dashboard_acl applies in
/// older versions, or if role-based access control was disabled.
class SourceGrants
{
public:
    Result<void> read(ForeignDatabase &source);

    /// Excludes inherited grants.
    [[nodiscard]] Grants on(const SourceContent &content) const;
    /// Whether Grafana Enterprise prevents viewers from querying that data source.
    [[nodiscard]] bool restrictsDataSource(qint64 orgId, const QString &uid) const;
    /// True if both roles and ACLs have been used and the database does not show which is active. on() then returns what both allow.
    [[nodiscard]] bool isAmbiguous() const { return m_hasRoles && m_hasAcl; }

private:
    Result<void> readRoles(ForeignDatabase &source);
    Result<void> readAcl(ForeignDatabase &source, std::optional<qint64> movedToRolesAt);
    [[nodiscard]] Grants byAcl(const SourceContent &content) const;

    std::map<std::pair<qint64, QString>, Grants> m_byScope; // organisation, `folders:uid:…`
    std::map<qint64, Grants> m_byDashboardId;
    bool m_hasRoles = false, m_hasAcl = false;
};

[[nodiscard]] inline Grantee granteesWithRole(OrgRole role)
{
    return {{}, {}, role};
}
[[nodiscard]] Right permissionAmong(const Grants &grants, const Grantee &grantee);
/// Gives @p grantee at least @p permission.
void raisePermission(Grants &grants, const Grantee &grantee, Right permission);

} // namespace mdash
