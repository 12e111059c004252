#include "features/grafanaimport/sourcegrants.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The permission level that @p action on @p scope implies. Newer Grafana versions store the level, older ones store each of its actions.
Right permissionOfGrafanaAction(const QString &action, const QString &scope)
{
    const QString kind = scope.section(u':', 0, 0);
    if (action == kind + ":admin"_L1 || action == kind + ".permissions:write"_L1)
        return Right::Admin;
    if (action == kind + ":edit"_L1 || action == kind + ":write"_L1)
        return Right::Edit;
    return action == kind + ":view"_L1 || action == "dashboards:read"_L1 || action == "datasources:query"_L1 ? Right::View : Right::None;
}

/// Reads a row of user_role, team_role, builtin_role or dashboard_acl. Returns an empty grantee for the Admin role, which needs no grant.
Grantee granteeOfSourceRow(const ForeignRow &row)
{
    const OrgRole role = parseRole(row.text("role")).value_or(OrgRole::None);
    if (const UserId user{row.integer("user_id")}; user.isSet())
        return {user, {}, OrgRole::None};
    if (const TeamId team{row.integer("team_id")}; team.isSet())
        return {{}, team, OrgRole::None};
    return granteesWithRole(role == OrgRole::Admin ? OrgRole::None : role);
}

using RoleMembers = std::map<qint64, std::vector<std::pair<qint64, Grantee>>>; // by role id: organisation, grantee

Result<RoleMembers> membersOfManagedRoles(ForeignDatabase &source)
{
    RoleMembers members;
    auto done = source.forEach({"role"}, [&](const ForeignRow &row) {
        if (row.text("name").startsWith("managed:"_L1))
            members.try_emplace(row.integer("id"));
        return Result<void>();
    });
    const auto assign = [&](const ForeignRow &row) {
        if (const auto role = members.find(row.integer("role_id")); role != members.end())
            role->second.emplace_back(row.integer("org_id"), granteeOfSourceRow(row));
        return Result<void>();
    };
    for (const char *table : {"user_role", "team_role", "builtin_role"})
        done = done.and_then([&] { return source.forEach({table}, assign); });
    return done.map([&] { return std::move(members); });
}

} // namespace

Right permissionAmong(const Grants &grants, const Grantee &grantee)
{
    const auto found = grants.find(grantee);
    return found == grants.end() ? Right::None : found->second;
}

void raisePermission(Grants &grants, const Grantee &grantee, Right permission)
{
    if (grantee != Grantee() && permission > permissionAmong(grants, grantee))
        grants[grantee] = permission;
}

Result<void> SourceGrants::readRoles(ForeignDatabase &source)
{
    const auto members = TRY(membersOfManagedRoles(source));
    return source.forEach({"permission"}, [&](const ForeignRow &row) -> Result<void> {
        const QString scope = row.text("scope");
        const auto role = members.find(row.integer("role_id"));
        if (role == members.end() || !scope.contains(":uid:"_L1))
            return {};
        m_hasRoles = m_hasRoles || scope.startsWith("folders:"_L1) || scope.startsWith("dashboards:"_L1);
        for (const auto &[orgId, grantee] : role->second)
            raisePermission(m_byScope[{orgId, scope}], grantee, permissionOfGrafanaAction(row.text("action"), scope));
        return {};
    });
}

Result<void> SourceGrants::readAcl(ForeignDatabase &source, std::optional<qint64> movedToRolesAt)
{
    m_hasAcl = !m_hasRoles;
    return source.forEach({"dashboard_acl"}, [&](const ForeignRow &row) -> Result<void> {
        const qint64 id = row.integer("dashboard_id"); // -1: the default permissions
        if (id > 0 && !m_hasAcl) {
            const auto updated = row.time("updated");
            if (!updated)
                return fail(updated.error().code, u"dashboard_acl: "_s + updated.error().detail);
            m_hasAcl = !*updated || !movedToRolesAt || **updated > *movedToRolesAt; // if in doubt, the restriction applies
        }
        raisePermission(m_byDashboardId[id], granteeOfSourceRow(row), rightOfNumber(row.integer("permission")).value_or(Right::None));
        return {};
    });
}

Result<void> SourceGrants::read(ForeignDatabase &source)
{
    const auto moved = TRY(source.all({"migration_log", {{"migration_id", u"dashboard permissions"_s}, {"success", true}}}));
    m_hasRoles = !moved.empty();
    const auto movedAt = moved.empty() ? Result<std::optional<qint64>>() : moved.back().time("timestamp");
    if (!movedAt)
        return fail(movedAt.error().code, u"migration_log: "_s + movedAt.error().detail);
    TRY(readRoles(source));
    return readAcl(source, *movedAt);
}

Grants SourceGrants::byAcl(const SourceContent &content) const
{
    const Grantee viewers = granteesWithRole(OrgRole::Viewer), editors = granteesWithRole(OrgRole::Editor);
    if (content.id > 0 && !content.hasAcl && content.folderUid.isEmpty())
        return {{viewers, Right::View}, {editors, Right::Edit}};
    const auto found = m_byDashboardId.find(content.id);
    Grants grants = found == m_byDashboardId.end() ? Grants() : found->second;
    raisePermission(grants, editors, permissionAmong(grants, viewers));
    return grants;
}

Grants SourceGrants::on(const SourceContent &content) const
{
    if (!m_hasRoles)
        return byAcl(content);
    const auto found = m_byScope.find({content.orgId, (content.isFolder ? u"folders:uid:"_s : u"dashboards:uid:"_s) + content.uid});
    const Grants managed = found == m_byScope.end() ? Grants() : found->second;
    if (!m_hasAcl || !content.hasAcl)
        return managed;
    Grants both;
    for (const auto &[grantee, permission] : byAcl(content))
        raisePermission(both, grantee, std::min(permission, permissionAmong(managed, grantee)));
    return both;
}

bool SourceGrants::restrictsDataSource(qint64 orgId, const QString &uid) const
{
    const auto found = m_byScope.find({orgId, u"datasources:uid:"_s + uid});
    return found != m_byScope.end() && permissionAmong(found->second, granteesWithRole(OrgRole::Viewer)) == Right::None;
}

} // namespace mdash
