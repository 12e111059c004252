#include "features/api/accesscontrol/dependantsstore.h"

#include "api/administration.h"
#include "base/try.h"
#include "features/dashboards/content/foldersstore.h"
#include "features/dashboards/playlists/playlistsstore.h"
#include "model/rights.h"
#include "platform/storage/conditions.h"

#include <algorithm>
#include <limits>
#include <set>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 maxDependantTitles = 10;

/// Selects the folders or dashboards on which a user or team has a grant. Parameters: organisation, user or 0, team or 0.
QString grantedTitlesSql(const QString &table)
{
    return u"SELECT o.title, o.uid, g.granted FROM object_grant g JOIN %1 o ON o.id = g.object_id"
           " WHERE g.kind = '%1' AND g.org_id = ? AND g.user_id = ? AND g.team_id = ?"_s.arg(table);
}

void addDependant(Dependants &found, const QString &title)
{
    if (++found.count <= maxDependantTitles)
        found.titles.push_back(title);
}

/// Playlist items that select by tag are ignored, because a deletion does not break them.
Result<Dependants> playlistsNamingAnyOf(Database &database, OrgId orgId, const SqlConditions &dashboards)
{
    std::set<std::pair<QString, QString>> names;
    TRY(database.forEach(u"SELECT d.id, d.uid FROM dashboard d"_s + dashboards.sql, dashboards.values, [&](const Row &row) {
        names.emplace(u"dashboard_by_id"_s, QString::number(row.integer(0)));
        names.emplace(u"dashboard_by_uid"_s, row.text(1));
    }));
    const auto all = TRY(PlaylistsStore(database).list(orgId, {}, std::numeric_limits<int>::max(), 0));
    Dependants found{u"playlists"_s, 0, {}};
    for (const Playlist &playlist : all) {
        if (std::ranges::any_of(playlist.items, [&](const PlaylistItem &item) { return names.contains({item.type, item.value}); }))
            addDependant(found, playlist.name);
    }
    return found;
}

} // namespace

Result<DependantsReport> DependantsStore::runQueries(const std::vector<Query> &queries)
{
    DependantsReport report;
    for (const Query &query : queries) {
        Dependants found{query.kind, 0, {}};
        TRY(m_database.forEach(query.sql + u" ORDER BY 1"_s, query.values, [&](const Row &row) { addDependant(found, row.text(0)); }));
        if (found.count > 0)
            report.uses.push_back(std::move(found));
    }
    return report;
}

Result<DependantsReport> DependantsStore::ofOrganisation(OrgId orgId)
{
    return runQueries({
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
    return runQueries({
        {u"tokens"_s, u"SELECT name FROM api_token WHERE org_id = ? AND service_account_id = ?"_s, who},
        {u"teams"_s, u"SELECT t.name FROM team_member m JOIN team t ON t.id = m.team_id WHERE m.org_id = ? AND m.user_id = ?"_s, who},
        {u"folderPermissions"_s, grantedTitlesSql(u"folder"_s), {orgId, userId, 0}},
        {u"dashboardPermissions"_s, grantedTitlesSql(u"dashboard"_s), {orgId, userId, 0}},
    });
}

Result<DependantsReport> DependantsStore::ofTeam(OrgId orgId, TeamId teamId)
{
    return runQueries({
        {u"members"_s, u"SELECT u.login FROM team_member m JOIN user_account u ON u.id = m.user_id WHERE m.team_id = ?"_s, {teamId}},
        {u"folderPermissions"_s, grantedTitlesSql(u"folder"_s), {orgId, 0, teamId}},
        {u"dashboardPermissions"_s, grantedTitlesSql(u"dashboard"_s), {orgId, 0, teamId}},
    });
}

Result<std::vector<TeamRoster>> DependantsStore::rosters(OrgId orgId)
{
    std::vector<TeamRoster> teams;
    const QString sql = u"SELECT t.id, t.name, m.user_id FROM team_member m JOIN team t ON t.id = m.team_id WHERE m.org_id = ?"
                        " ORDER BY t.name, t.id, m.user_id"_s;
    const auto done = m_database.forEach(sql, {orgId}, [&teams](const Row &row) {
        if (teams.empty() || teams.back().teamId != row.integer(0))
            teams.push_back({row.integer(0), row.text(1), {}});
        teams.back().userIds.push_back(row.integer(2));
    });
    return done.map([&teams] { return std::move(teams); });
}

Result<std::vector<TeamGrant>> DependantsStore::grantsOf(OrgId orgId, TeamId teamId)
{
    std::vector<TeamGrant> grants;
    for (const QString &kind : {u"folder"_s, u"dashboard"_s}) {
        TRY(m_database.forEach(grantedTitlesSql(kind) + u" ORDER BY 1"_s, {orgId, 0, teamId}, [&](const Row &row) {
            if (const Right permission = rightOfNumber(row.integer(2)).value_or(Right::None); permission != Right::None)
                grants.push_back({kind, row.text(1), row.text(0), rightName(permission)});
        }));
    }
    return grants;
}

Result<DependantsReport> DependantsStore::ofDashboard(OrgId orgId, const QString &uid)
{
    return ofDashboards(orgId, u"uid"_s, {uid});
}

Result<DependantsReport> DependantsStore::ofFolder(OrgId orgId, const QString &uid)
{
    const std::vector<FolderEntry> below = TRY(FoldersStore(m_database).descendants(orgId, uid));
    SqlValues uids{uid};
    for (const FolderEntry &folder : below)
        uids.emplace_back(folder.uid);
    return ofDashboards(orgId, u"folder_uid"_s, uids);
}

Result<DependantsReport> DependantsStore::ofDashboards(OrgId orgId, const QString &column, const SqlValues &values)
{
    SqlConditions which(u"d.org_id = ?"_s, {orgId});
    which.addAnyOf(u"d."_s + column, values);
    const auto querying = [&](const QString &kind, const QString &title, const QString &joined) {
        return Query{kind, u"SELECT %1 FROM dashboard d JOIN %2%3"_s.arg(title, joined, which.sql), which.values};
    };
    const auto playlists = TRY(playlistsNamingAnyOf(m_database, orgId, which));
    auto report = runQueries({
        querying(u"rules"_s, u"r.title"_s, u"alert_rule r ON r.org_id = d.org_id AND r.dashboard_uid = d.uid"_s),
        querying(u"publicLinks"_s, u"d.title"_s, u"public_dashboard p ON p.dashboard_id = d.id"_s),
        querying(u"homes"_s, u"COALESCE(u.login, t.name, o.name)"_s,
                 u"preference p ON p.home_dashboard_id = d.id JOIN org o ON o.id = p.org_id"
                 " LEFT JOIN user_account u ON u.id = p.user_id LEFT JOIN team t ON t.id = p.team_id"_s),
    });
    if (report && playlists.count > 0)
        report->uses.push_back(playlists);
    return report;
}

} // namespace mdash
