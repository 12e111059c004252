#include "features/identity/teams/teamsstore.h"

#include "base/try.h"
#include "features/identity/people/externalaccount.h"
#include "platform/crypto/random.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables teamTables{
    {.name = u"team"_s, .copied = Copied::ReadOnly, .audited = {{"team"_L1, "id"_L1, "name"_L1}}},
    {u"team_member"_s, Copied::AfterEvents},
};

namespace {

const QString teamColumns = u"SELECT t.id, t.org_id, t.uid, t.name, t.email,"
                        " (SELECT COUNT(*) FROM team_member c WHERE c.team_id = t.id) FROM team t"_s;

Team readTeam(const Row &row)
{
    return {row.id<TeamId>(0), row.id<OrgId>(1), row.text(2), row.text(3), row.text(4), row.integer(5)};
}

TeamPermission permissionAt(const Row &row, int column)
{
    return row.integer(column) >= static_cast<int>(TeamPermission::Administrator) ? TeamPermission::Administrator : TeamPermission::Member;
}

NamedList namedTeams(OrgId orgId, const TeamsStore::Filter &filter)
{
    NamedList list{
        .key = {}, .namesSql = u"SELECT t.id, t.name FROM team t"_s, .namesValues = {orgId}, .rowsSql = teamColumns + u" WHERE t.id"_s};
    if (filter.memberOnly.isSet()) {
        list.namesSql += u" JOIN team_member m ON m.team_id = t.id WHERE m.org_id = ? AND m.user_id = ?"_s;
        list.namesValues.emplace_back(filter.memberOnly);
    } else {
        list.namesSql += u" WHERE t.org_id = ?"_s;
    }
    if (!filter.name.isEmpty()) {
        list.namesSql += u" AND t.name = ?"_s;
        list.namesValues.emplace_back(filter.name);
    } else if (!filter.memberOnly.isSet()) {
        list.key = u"teams %1"_s.arg(orgId.value);
    }
    list.namesSql += u" ORDER BY t.name"_s;
    return list;
}

/// Tells the nodes in which team something has changed.
const QString teamTopic = u"team"_s;

} // namespace

Result<std::optional<Team>> TeamsStore::find(OrgId orgId, TeamId id)
{
    return m_database.selectOne(teamColumns + u" WHERE t.org_id = ? AND t.id = ?"_s, {orgId, id}, readTeam);
}

Result<std::optional<Team>> TeamsStore::findByUid(OrgId orgId, const QString &uid)
{
    return m_database.selectOne(teamColumns + u" WHERE t.org_id = ? AND t.uid = ?"_s, {orgId, uid}, readTeam);
}

Result<ListPage<Team>> TeamsStore::list(OrgId orgId, const Filter &filter)
{
    return m_names.page<Team>(namedTeams(orgId, filter), {filter.query, filter.offset, filter.limit}, readTeam);
}

Result<Team> TeamsStore::insert(OrgId orgId, const QString &name, const QString &email, UserId administrator)
{
    return m_database.transact([&](Transaction &) -> Result<Team> {
        Team team{TeamId{}, orgId, randomUid(), name, email, administrator.isSet() ? 1 : 0};
        const auto id = m_database.insert(
            u"INSERT INTO team (uid, org_id, name, email, created_at, updated_at) VALUES (?, ?, ?, ?, DBNOW, DBNOW)"_s,
            {team.uid, orgId, name, email});
        if (!id)
            return tl::unexpected(id.error());
        team.id = TeamId{*id};
        const auto joined =
            administrator.isSet() ? insertMember(orgId, team.id, administrator, TeamPermission::Administrator) : Result<void>();
        return joined.and_then([this] { return m_names.recordChange(); }).map([&] { return team; });
    });
}

Result<bool> TeamsStore::update(OrgId orgId, TeamId id, const QString &name, const QString &email)
{
    return m_database.transact([&](Transaction &) {
        return m_database
            .execute(u"UPDATE team SET name = ?, email = ?, updated_at = DBNOW WHERE org_id = ? AND id = ?"_s, {name, email, orgId, id})
            .and_then([this](qint64 rows) { return m_names.recordChange().map([rows] { return rows > 0; }); });
    });
}

Result<bool> TeamsStore::remove(OrgId orgId, TeamId id)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const auto gone = m_database.execute(u"DELETE FROM team WHERE org_id = ? AND id = ?"_s, {orgId, id});
        if (!gone)
            return tl::unexpected(gone.error());
        if (*gone == 0)
            return false;
        TRY(noteAffected(m_database, "user", ObjectChange::Changed, u"id IN (SELECT user_id FROM team_member WHERE team_id = ?)"_s, {id}));
        for (const QString &table : {u"team_member"_s, u"team_group"_s, u"object_grant"_s, u"preference"_s}) {
            const auto done = m_database.execute(u"DELETE FROM %1 WHERE org_id = ? AND team_id = ?"_s.arg(table), {orgId, id});
            if (!done)
                return tl::unexpected(done.error());
        }
        transaction.publish(teamTopic, QString::number(id.value));
        return m_names.recordChange().map([] { return true; });
    });
}

Result<ListPage<TeamMember>> TeamsStore::members(OrgId orgId, TeamId id, const ListFilter &filter)
{
    const QString from = u" FROM team_member m JOIN user_account u ON u.id = m.user_id JOIN team t ON t.id = m.team_id"
                         " WHERE t.org_id = ? AND m.team_id = ?"_s;
    const NamedList people{.key = u"team %1 %2"_s.arg(orgId.value).arg(id.value),
                           .namesSql = u"SELECT u.id, u.login, u.email, u.name%1 ORDER BY u.login"_s.arg(from),
                           .namesValues = {orgId, id},
                           .nameColumns = 3,
                           .rowsSql = u"SELECT u.id, u.login, u.email, u.name, m.permission, u.uid, t.uid,"
                                      " CASE WHEN m.is_external = 1 THEN %1 END%2 AND m.user_id"_s.arg(linkedMethodsSql, from),
                           .rowsValues = {orgId, id}};
    return m_names.page<TeamMember>(people, filter, [&](const Row &row) {
        return TeamMember{id,          row.id<UserId>(0), row.text(1),
                          row.text(2), row.text(3),       permissionAt(row, 4),
                          row.text(5), row.text(6),       splitLinkedMethods(row.text(7))};
    });
}

Result<std::optional<TeamPermission>> TeamsStore::permissionOf(OrgId orgId, TeamId id, UserId userId)
{
    return m_database.selectOne(u"SELECT permission FROM team_member WHERE org_id = ? AND team_id = ? AND user_id = ?"_s,
                                {orgId, id, userId}, [](const Row &row) { return permissionAt(row, 0); });
}

Result<std::set<UserId>> TeamsStore::inOrganisation(OrgId orgId, const SqlValues &userIds)
{
    std::set<UserId> members;
    TRY(selectByKeys(m_database, u"SELECT user_id FROM org_user WHERE org_id = ? AND user_id IN %1"_s, {orgId}, userIds,
                     [&](const Row &row) { members.insert(row.id<UserId>(0)); }));
    return members;
}

Result<void> TeamsStore::addMember(OrgId orgId, TeamId id, UserId userId, TeamPermission permission)
{
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(teamTopic, QString::number(id.value));
        return insertMember(orgId, id, userId, permission).and_then([this] { return m_names.recordChange(); });
    });
}

Result<void> TeamsStore::insertMember(OrgId orgId, TeamId id, UserId userId, TeamPermission permission)
{
    return m_database
        .execute(u"INSERT INTO team_member (org_id, team_id, user_id, permission, created_at) VALUES (?, ?, ?, ?, DBNOW)"_s,
                 {orgId, id, userId, static_cast<int>(permission)})
        .map([](qint64) {});
}

Result<bool> TeamsStore::setPermission(OrgId orgId, TeamId id, UserId userId, TeamPermission permission)
{
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(teamTopic, QString::number(id.value));
        return m_database
            .execute(u"UPDATE team_member SET permission = ? WHERE org_id = ? AND team_id = ? AND user_id = ?"_s,
                     {static_cast<int>(permission), orgId, id, userId})
            .map(anyRow);
    });
}

Result<bool> TeamsStore::removeMember(OrgId orgId, TeamId id, UserId userId)
{
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(teamTopic, QString::number(id.value));
        return m_database.execute(u"DELETE FROM team_member WHERE org_id = ? AND team_id = ? AND user_id = ?"_s, {orgId, id, userId})
            .and_then([this](qint64 rows) { return m_names.recordChange().map([rows] { return rows > 0; }); });
    });
}

Result<void> TeamsStore::writeMembers(OrgId orgId, TeamId id, const std::map<UserId, std::optional<TeamPermission>> &changes)
{
    std::vector<SqlValues> rows;
    SqlValues all, removed;
    for (const auto &[userId, permission] : changes) {
        all.emplace_back(userId);
        if (permission)
            rows.push_back({id, userId, orgId, static_cast<int>(*permission)});
        else
            removed.emplace_back(userId);
    }
    TRY(noteAffected(m_database, "user", ObjectChange::Changed, u"id IN %1"_s, {}, all));
    TRY(writeByKeys(m_database, u"DELETE FROM team_member WHERE org_id = ? AND team_id = ? AND user_id IN %1"_s, {orgId, id}, removed));
    TRY(writeRows(m_database, rows, [](const Dialect &dialect, qsizetype count) {
        return u"INSERT INTO team_member (team_id, user_id, org_id, permission, created_at) VALUES "_s +
               QStringList(count, u"(?, ?, ?, ?, DBNOW)"_s).join(u',') +
               dialect.onConflict({u"team_id"_s, u"user_id"_s}, {u"permission"_s});
    }));
    return m_names.recordChange();
}

Result<void> TeamsStore::changeMembers(OrgId orgId, TeamId id, const MemberChanges &changes)
{
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(teamTopic, QString::number(id.value));
        return writeMembers(orgId, id, {changes.rbegin(), changes.rend()}); // the last change of a user counts
    });
}

Result<void> TeamsStore::replaceMembers(OrgId orgId, TeamId id, const std::vector<std::pair<UserId, TeamPermission>> &members)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        transaction.publish(teamTopic, QString::number(id.value));
        TRY(m_database.forEach(u"SELECT id FROM team WHERE id = ? {forupdate}"_s, {id}, [](const Row &) {}));
        std::map<UserId, std::optional<TeamPermission>> changes(members.begin(), members.end());
        TRY(m_database.forEach(
            u"SELECT user_id, permission FROM team_member WHERE org_id = ? AND team_id = ?"_s, {orgId, id}, [&](const Row &row) {
                if (const auto change = changes.try_emplace(row.id<UserId>(0)).first; change->second == permissionAt(row, 1))
                    changes.erase(change);
            }));
        return writeMembers(orgId, id, changes);
    });
}

Result<void> TeamsStore::markSynced(TeamId id, const std::vector<UserId> &users, const QString &method)
{
    return writeByKeys(m_database, u"UPDATE team_member SET is_external = 1, sync_method = ? WHERE team_id = ? AND user_id IN %1"_s,
                       {method, id}, keysOf(users));
}

} // namespace mdash
