#include "features/api/accesscontrol/grantlistsstore.h"

#include "base/try.h"

using namespace Qt::StringLiterals;

namespace mdash {

Result<std::vector<TeamRoster>> GrantListsStore::rosters(OrgId orgId)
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

Result<std::vector<TeamGrant>> GrantListsStore::grantsOf(OrgId orgId, TeamId teamId)
{
    const QString sql = u"SELECT o.title, o.uid, g.granted FROM object_grant g JOIN %1 o ON o.id = g.object_id"
                        " WHERE g.kind = '%1' AND g.org_id = ? AND g.team_id = ? ORDER BY 1"_s;
    std::vector<TeamGrant> grants;
    for (const QString &kind : {u"folder"_s, u"dashboard"_s}) {
        TRY(m_database.forEach(sql.arg(kind), {orgId, teamId}, [&](const Row &row) {
            if (const Right permission = rightOfNumber(row.integer(2)).value_or(Right::None); permission != Right::None)
                grants.push_back({kind, row.text(1), row.text(0), rightName(permission)});
        }));
    }
    return grants;
}

Result<void> GrantListsStore::forEachGrant(OrgId orgId, const std::function<void(const ObjectGrant &)> &read)
{
    const QString sql = u"SELECT id, user_id, team_id, role, granted, kind, object_id FROM object_grant"
                        " WHERE org_id = ? AND kind IN ('folder', 'dashboard')"_s;
    return m_database.forEach(sql, {orgId}, [&](const Row &row) {
        read({.id = row.integer(0),
              .grantee = {row.id<UserId>(1), row.id<TeamId>(2), parseRole(row.text(3)).value_or(OrgRole::None)},
              .right = rightOfNumber(row.integer(4)).value_or(Right::None),
              .holderKind = row.text(5) == "folder"_L1 ? SecuredObject::Kind::Folder : SecuredObject::Kind::Dashboard,
              .holderId = row.integer(6)});
    });
}

} // namespace mdash
