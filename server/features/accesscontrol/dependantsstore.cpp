#include "features/accesscontrol/dependantsstore.h"

#include "api/administration.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 mostDependantTitles = 10;

/// Of the folders or dashboards on which the user or team in @p column has a grant. Parameters: organisation, grantee.
QString grantedTitlesSql(const QString &table, const QString &column)
{
    return u"SELECT o.title FROM object_grant g JOIN %1 o ON o.id = g.object_id WHERE g.kind = '%1' AND g.org_id = ? AND g.%2 = ?"_s.arg(
        table, column);
}

} // namespace

Result<DependantsReport> DependantsStore::answer(const std::vector<Question> &questions)
{
    DependantsReport report;
    for (const Question &question : questions) {
        Dependants found{question.kind, 0, {}};
        const auto done = m_database.forEach(question.sql + u" ORDER BY 1"_s, question.values, [&](const Row &row) {
            if (++found.count <= mostDependantTitles)
                found.titles.push_back(row.text(0));
        });
        if (!done)
            return tl::unexpected(done.error());
        if (found.count > 0)
            report.uses.push_back(std::move(found));
    }
    return report;
}

Result<DependantsReport> DependantsStore::ofOrganisation(OrgId orgId)
{
    return answer({
        {u"members"_s, u"SELECT u.login FROM org_user m JOIN user_account u ON u.id = m.user_id WHERE m.org_id = ?"_s, {orgId}},
        {u"teams"_s, u"SELECT name FROM team WHERE org_id = ?"_s, {orgId}},
        {u"dashboards"_s, u"SELECT title FROM dashboard WHERE org_id = ?"_s, {orgId}},
        {u"datasources"_s, u"SELECT name FROM data_source WHERE org_id = ?"_s, {orgId}},
        {u"rules"_s, u"SELECT title FROM alert_rule WHERE org_id = ?"_s, {orgId}},
    });
}

Result<DependantsReport> DependantsStore::ofMember(OrgId orgId, UserId userId)
{
    const SqlValues who{orgId, userId};
    return answer({
        {u"tokens"_s, u"SELECT name FROM api_token WHERE org_id = ? AND service_account_id = ?"_s, who},
        {u"teams"_s, u"SELECT t.name FROM team_member m JOIN team t ON t.id = m.team_id WHERE m.org_id = ? AND m.user_id = ?"_s, who},
        {u"folderPermissions"_s, grantedTitlesSql(u"folder"_s, u"user_id"_s), who},
        {u"dashboardPermissions"_s, grantedTitlesSql(u"dashboard"_s, u"user_id"_s), who},
    });
}

Result<DependantsReport> DependantsStore::ofTeam(OrgId orgId, TeamId teamId)
{
    return answer({
        {u"members"_s, u"SELECT u.login FROM team_member m JOIN user_account u ON u.id = m.user_id WHERE m.team_id = ?"_s, {teamId}},
        {u"folderPermissions"_s, grantedTitlesSql(u"folder"_s, u"team_id"_s), {orgId, teamId}},
        {u"dashboardPermissions"_s, grantedTitlesSql(u"dashboard"_s, u"team_id"_s), {orgId, teamId}},
    });
}

Result<DependantsReport> DependantsStore::ofDashboard(OrgId orgId, DashboardId id, const QString &uid)
{
    return answer({
        {u"rules"_s, u"SELECT title FROM alert_rule WHERE org_id = ? AND dashboard_uid = ?"_s, {orgId, uid}},
        {u"publicLinks"_s, u"SELECT d.title FROM public_dashboard p JOIN dashboard d ON d.id = p.dashboard_id WHERE d.id = ?"_s, {id}},
        {u"homes"_s,
         u"SELECT COALESCE(u.login, t.name, o.name) FROM preference p JOIN org o ON o.id = p.org_id"
         " LEFT JOIN user_account u ON u.id = p.user_id LEFT JOIN team t ON t.id = p.team_id"
         " WHERE p.org_id = ? AND p.home_dashboard_id = ?"_s,
         {orgId, id}},
    });
}

} // namespace mdash
