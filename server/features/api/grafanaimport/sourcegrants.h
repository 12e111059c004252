#pragma once

#include "features/permissions/securedobject.h"
#include "platform/storage/foreigndatabase.h"

#include <map>

namespace mdash {

using Grants = std::map<Grantee, Right>;

/// A folder or dashboard of Grafana, from either of its storages.
struct SourceContent
{
    qint64 orgId = 0;
    bool isFolder = false;
    QString uid{}, folderUid{}, title{}, description{};
    std::string json{}; // of a dashboard, in any form
    qint64 id = 0; // in the table `dashboard`, as the next
    bool hasAcl = false;
    QString problem{}; // why it is left out
};

/// Who may do what there, with Grafana's ids of users and teams. Since its release 9 that stands in managed roles; dashboard_acl counts
/// where it is older, or role-based access was switched off.
class SourceGrants
{
public:
    Result<void> read(ForeignDatabase &source);

    /// Without those that it inherits.
    [[nodiscard]] Grants on(const SourceContent &content) const;
    /// Whether Grafana Enterprise keeps viewers from querying that data source.
    [[nodiscard]] bool restrictsDataSource(qint64 orgId, const QString &uid) const;
    /// Both ways have been in use, and the database does not say which is: on() gives what both allow.
    [[nodiscard]] bool isAmbiguous() const { return m_hasRoles && m_hasAcl; }

private:
    Result<void> readRoles(ForeignDatabase &source);
    Result<void> readAcl(ForeignDatabase &source, std::optional<qint64> movedToRolesAt);
    [[nodiscard]] Grants byAcl(const SourceContent &content) const;

    std::map<std::pair<qint64, QString>, Grants> m_byScope; // organisation, `folders:uid:…`
    std::map<qint64, Grants> m_byDashboardId;
    bool m_hasRoles = false, m_hasAcl = false;
};

[[nodiscard]] inline Grantee everybodyWithRole(OrgRole role)
{
    return {{}, {}, role};
}
[[nodiscard]] Right rightAmong(const Grants &grants, const Grantee &grantee);
/// Gives @p grantee at least @p right.
void raiseRight(Grants &grants, const Grantee &grantee, Right right);

} // namespace mdash
