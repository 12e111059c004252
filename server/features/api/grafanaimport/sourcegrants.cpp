#include "features/takeover/sourcegrants.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The level that @p action on @p scope stands for. Newer releases store the level itself, older ones each of its actions.
Right rightOfGrafanaAction(const QString &action, const QString &scope)
{
    const QString kind = scope.section(u':', 0, 0);
    if (action == kind + ":admin"_L1 || action == kind + ".permissions:write"_L1)
        return Right::Admin;
    if (action == kind + ":edit"_L1 || action == kind + ":write"_L1)
        return Right::Edit;
    return action == kind + ":view"_L1 || action == "dashboards:read"_L1 || action == "datasources:query"_L1 ? Right::View : Right::None;
}

/// Of a row of user_role, team_role, builtin_role or dashboard_acl. Nobody's for administrators, who need none.
Grantee granteeOfSourceRow(const ForeignRow &row)
{
    const OrgRole role = parseRole(row.text("role")).value_or(OrgRole::None);
    if (const UserId user{row.integer("user_id")}; user.isSet())
        return {user, {}, OrgRole::None};
    if (const TeamId team{row.integer("team_id")}; team.isSet())
        return {{}, team, OrgRole::None};
    return everybodyWithRole(role == OrgRole::Admin ? OrgRole::None : role);
}

using RoleHolders = std::map<qint64, std::vector<std::pair<qint64, Grantee>>>; // by role: organisation, who

Result<RoleHolders> holdersOfManagedRoles(ForeignDatabase &source)
{
    RoleHolders holders;
    auto done = source.forEach({"role"}, [&](const ForeignRow &row) {
        if (row.text("name").startsWith("managed:"_L1))
            holders.try_emplace(row.integer("id"));
        return Result<void>();
    });
    const auto assign = [&](const ForeignRow &row) {
        if (const auto role = holders.find(row.integer("role_id")); role != holders.end())
            role->second.emplace_back(row.integer("org_id"), granteeOfSourceRow(row));
        return Result<void>();
    };
    for (const char *table : {"user_role", "team_role", "builtin_role"})
        done = done.and_then([&] { return source.forEach({table}, assign); });
    return done.map([&] { return std::move(holders); });
}

} // namespace

Right rightAmong(const Grants &grants, const Grantee &grantee)
{
    const auto found = grants.find(grantee);
    return found == grants.end() ? Right::None : found->second;
}

void raiseRight(Grants &grants, const Grantee &grantee, Right right)
{
    if (grantee != Grantee() && right > rightAmong(grants, grantee))
        grants[grantee] = right;
}

Result<void> SourceGrants::readRoles(ForeignDatabase &source)
{
    const auto holders = holdersOfManagedRoles(source);
    if (!holders)
        return tl::unexpected(holders.error());
    return source.forEach({"permission"}, [&](const ForeignRow &row) -> Result<void> {
        const QString scope = row.text("scope");
        const auto role = holders->find(row.integer("role_id"));
        if (role == holders->end() || !scope.contains(":uid:"_L1))
            return {};
        m_hasRoles = m_hasRoles || scope.startsWith("folders:"_L1) || scope.startsWith("dashboards:"_L1);
        for (const auto &[orgId, grantee] : role->second)
            raiseRight(m_byScope[{orgId, scope}], grantee, rightOfGrafanaAction(row.text("action"), scope));
        return {};
    });
}

Result<void> SourceGrants::readAcl(ForeignDatabase &source, std::optional<qint64> movedToRolesAt)
{
    m_hasAcl = !m_hasRoles;
    return source.forEach({"dashboard_acl"}, [&](const ForeignRow &row) -> Result<void> {
        const qint64 id = row.integer("dashboard_id"); // -1: the defaults
        if (id > 0 && !m_hasAcl) {
            const auto updated = row.time("updated");
            if (!updated)
                return fail(updated.error().code, u"dashboard_acl: "_s + updated.error().detail);
            m_hasAcl = !*updated || !movedToRolesAt || **updated > *movedToRolesAt; // in doubt, the restriction applies
        }
        raiseRight(m_byDashboardId[id], granteeOfSourceRow(row), rightOfNumber(row.integer("permission")).value_or(Right::None));
        return {};
    });
}

Result<void> SourceGrants::read(ForeignDatabase &source)
{
    const auto moved = source.all({"migration_log", {{"migration_id", u"dashboard permissions"_s}, {"success", true}}});
    if (!moved)
        return tl::unexpected(moved.error());
    m_hasRoles = !moved->empty();
    const auto movedAt = moved->empty() ? Result<std::optional<qint64>>() : moved->back().time("timestamp");
    if (!movedAt)
        return fail(movedAt.error().code, u"migration_log: "_s + movedAt.error().detail);
    return readRoles(source).and_then([&] { return readAcl(source, *movedAt); });
}

Grants SourceGrants::byAcl(const SourceContent &content) const
{
    const Grantee viewers = everybodyWithRole(OrgRole::Viewer), editors = everybodyWithRole(OrgRole::Editor);
    if (content.id > 0 && !content.hasAcl && content.folderUid.isEmpty())
        return {{viewers, Right::View}, {editors, Right::Edit}};
    const auto found = m_byDashboardId.find(content.id);
    Grants grants = found == m_byDashboardId.end() ? Grants() : found->second;
    raiseRight(grants, editors, rightAmong(grants, viewers));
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
    for (const auto &[grantee, right] : byAcl(content))
        raiseRight(both, grantee, std::min(right, rightAmong(managed, grantee)));
    return both;
}

bool SourceGrants::restrictsDataSource(qint64 orgId, const QString &uid) const
{
    const auto found = m_byScope.find({orgId, u"datasources:uid:"_s + uid});
    return found != m_byScope.end() && rightAmong(found->second, everybodyWithRole(OrgRole::Viewer)) == Right::None;
}

} // namespace mdash
