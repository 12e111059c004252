#include "features/identity/teams/teamsyncstore.h"

#include "features/identity/people/identitiesstore.h"
#include "features/identity/people/namesstore.h"
#include "features/identity/teams/teamgroupsstore.h"
#include "platform/storage/batchwrite.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Only LDAP ignores the letter case. The prefix keeps its hashes apart from those of the other methods.
QString groupHashOf(const QString &method, const QString &group)
{
    return IdentitiesStore::hashOf(method == "ldap"_L1 ? u"i:"_s + group.toCaseFolded() : u"s:"_s + group);
}

/// A team that has groups, or of which the user is a synchronised member.
struct SyncedTeam
{
    OrgId orgId;
    SignInTeam team;
    bool isMember = false, isExternalMember = false;
    QString method; // that gave the membership

    [[nodiscard]] bool matches() const { return !team.group.isEmpty(); }
    [[nodiscard]] bool isOutdated(const QString &current) const
    {
        return isExternalMember ? !matches() || method != current : matches() && !isMember;
    }
};

Result<std::map<TeamId, SyncedTeam>> syncedTeamsOf(Database &database, UserId userId, const QString &method, const QSet<QString> &hashes)
{
    static constexpr Columns columns(
        {"t.id", "t.org_id", "t.name", {"org_name", "o.name"}, "g.group_id", "m.is_external", "m.sync_method"});
    std::map<TeamId, SyncedTeam> teams;
    TRY(database.forEach(
        columns.select(u"FROM org_user u JOIN org o ON o.id = u.org_id JOIN team t ON t.org_id = u.org_id"
                       " LEFT JOIN team_group g ON g.team_id = t.id LEFT JOIN team_member m ON m.team_id = t.id AND m.user_id = u.user_id"
                       " WHERE u.user_id = ? AND (g.team_id IS NOT NULL OR m.is_external = 1)"_s),
        {userId}, [&](const Row &row) {
            SyncedTeam &synced = teams[row.id<TeamId>(columns["id"])];
            const QString group = row.text(columns["group_id"]);
            const bool matches = hashes.contains(groupHashOf(method, group));
            synced = {row.id<OrgId>(columns["org_id"]),
                      {row.text(columns["org_name"]), row.text(columns["name"]), matches ? group : synced.team.group},
                      !row.isNull(columns["is_external"]),
                      row.truth(columns["is_external"]),
                      row.text(columns["sync_method"])};
        }));
    return teams;
}

} // namespace

Result<bool> TeamSyncStore::storeGroups(UserId userId, const QString &method, QSet<QString> hashes)
{
    SqlValues removed;
    TRY(m_database.forEach(u"SELECT group_hash FROM identity_group WHERE user_id = ? AND method = ?"_s, {userId, method},
                           [&](const Row &row) {
                               if (!hashes.remove(row.text(0)))
                                   removed.emplace_back(row.text(0));
                           }));
    std::vector<ColumnValues> added;
    for (const QString &hash : std::as_const(hashes))
        added.push_back({{"user_id", userId}, {"method", method}, {"group_hash", hash}});
    TRY(writeByKeys(m_database, u"DELETE FROM identity_group WHERE user_id = ? AND method = ? AND group_hash IN %1"_s, {userId, method},
                    removed));
    TRY(insertRows(m_database, u"identity_group"_s, added));
    return !added.empty() || !removed.empty();
}

Result<TeamSyncStore::Changes> TeamSyncStore::syncUser(UserId userId, const QString &method, const QStringList &groups)
{
    QSet<QString> hashes;
    for (const QString &group : groups)
        hashes.insert(groupHashOf(method, group));
    const bool haveGroupsChanged = TRY(storeGroups(userId, method, hashes));
    auto teams = TRY(syncedTeamsOf(m_database, userId, method, hashes));
    if (haveGroupsChanged || std::ranges::any_of(teams, [&](const auto &each) { return each.second.isOutdated(method); })) {
        TRY(NamesStore(m_database, nullptr).recordChange());
        teams = TRY(syncedTeamsOf(m_database, userId, method, hashes));
    }
    Changes changes;
    for (const auto &[id, synced] : teams) {
        if (synced.matches() || synced.isExternalMember)
            changes.teams.push_back(synced.team);
        if (!synced.isOutdated(method))
            continue;
        if (!synced.matches()) {
            TRY(m_database.execute(u"DELETE FROM team_member WHERE team_id = ? AND user_id = ?"_s, {id, userId}));
            changes.left.append(synced.team.name);
        } else if (synced.isMember) {
            TRY(m_database.execute(u"UPDATE team_member SET sync_method = ? WHERE team_id = ? AND user_id = ?"_s, {method, id, userId}));
            continue;
        } else {
            TRY(m_database.execute(u"INSERT INTO team_member (org_id, team_id, user_id, permission, is_external, sync_method, created_at)"
                                   " VALUES (?, ?, ?, 0, 1, ?, DBNOW)"_s,
                                   {synced.orgId, id, userId, method}));
            changes.joined.append(synced.team.name);
        }
        m_transaction.publish(u"team"_s, QString::number(id.value));
    }
    return changes;
}

Result<void> TeamSyncStore::syncTeam(TeamId id)
{
    TRY(NamesStore(m_database, nullptr).recordChange());
    const auto groups = TRY(TeamGroupsStore(m_database).groupsOf(id));
    SqlValues hashes;
    for (const QString &group : groups)
        hashes.insert(hashes.end(), {groupHashOf({}, group), groupHashOf(u"ldap"_s, group)});
    std::set<std::pair<UserId, QString>> entitled;
    TRY(selectByKeys(m_database, u"SELECT user_id, method FROM identity_group WHERE group_hash IN %1"_s, {}, hashes,
                     [&](const Row &row) { entitled.emplace(row.id<UserId>(0), row.text(1)); }));
    SqlValues leaving;
    TRY(m_database.forEach(u"SELECT user_id, sync_method FROM team_member WHERE team_id = ? AND sync_method <> ''"_s, {id},
                           [&](const Row &row) {
                               if (!entitled.contains({row.id<UserId>(0), row.text(1)}))
                                   leaving.emplace_back(row.id<UserId>(0));
                           }));
    TRY(writeByKeys(m_database, u"DELETE FROM team_member WHERE team_id = ? AND user_id IN %1"_s, {id}, leaving));
    m_transaction.publish(u"team"_s, QString::number(id.value));
    // The groups of other methods than the latest are no longer kept up to date, so they give no new membership.
    return writeByKeys(m_database,
                       u"INSERT INTO team_member (org_id, team_id, user_id, permission, is_external, sync_method, created_at)"
                       " SELECT t.org_id, t.id, u.id, 0, 1, u.sign_in_method, DBNOW FROM team t JOIN org_user o ON o.org_id = t.org_id"
                       " JOIN user_account u ON u.id = o.user_id WHERE t.id = ?"
                       " AND NOT EXISTS (SELECT 1 FROM team_member m WHERE m.team_id = t.id AND m.user_id = u.id) AND EXISTS"
                       " (SELECT 1 FROM identity_group g WHERE g.user_id = u.id AND g.method = u.sign_in_method AND g.group_hash IN %1)"_s,
                       {id}, hashes);
}

} // namespace mdash
