#include "features/identity/teams/teamsyncstore.h"

#include "features/identity/people/identitiesstore.h"
#include "features/identity/people/namesstore.h"
#include "features/identity/teams/teamgroupsstore.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables teamSyncTables{{u"identity_group"_s, Copied::AfterEvents}};

namespace {

/// Only LDAP ignores the letter case. The prefix keeps its hashes apart from those of the other methods.
QString groupHashOf(const QString &method, const QString &group)
{
    return IdentitiesStore::hashOf(method == "ldap"_L1 ? u"i:"_s + group.toCaseFolded() : u"s:"_s + group);
}

ColumnValues syncedMemberRow(OrgId orgId, TeamId team, UserId user, const QString &method)
{
    return {{"org_id", orgId}, {"team_id", team}, {"user_id", user}, {"permission", 0}, {"is_external", true}, {"sync_method", method}};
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
            const ColumnValues row = syncedMemberRow(synced.orgId, id, userId, method).with({{"created_at", SqlExpression{"DBNOW"}}});
            TRY(m_database.execute(row.insertInto(u"team_member"_s), row.values()));
            changes.joined.append(synced.team.name);
        }
        TRY(noteAffectedObject(m_database, "team", ObjectChange::Changed, QString::number(id.value), synced.team.name));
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
    std::map<UserId, ColumnValues> joining;
    static constexpr Columns columns({"g.user_id", "g.method", "u.sign_in_method", "t.org_id", {"now", "DBNOW"}});
    const QString sql = columns.select(u"FROM identity_group g JOIN user_account u ON u.id = g.user_id JOIN org_user o ON o.user_id = u.id"
                                       " JOIN team t ON t.org_id = o.org_id WHERE t.id = ? AND g.group_hash IN %1"_s);
    TRY(selectByKeys(m_database, sql, {id}, hashes, [&](const Row &row) {
        const auto user = row.id<UserId>(columns["user_id"]);
        const QString method = row.text(columns["method"]);
        entitled.emplace(user, method);
        if (method == row.text(columns["sign_in_method"])) // the groups of other methods are no longer kept up to date
            joining.emplace(
                user,
                syncedMemberRow(row.id<OrgId>(columns["org_id"]), id, user, method).with({{"created_at", row.integer(columns["now"])}}));
    }));
    SqlValues changed;
    TRY(m_database.forEach(u"SELECT user_id, sync_method FROM team_member WHERE team_id = ?"_s, {id}, [&](const Row &row) {
        const auto user = row.id<UserId>(0);
        if (row.text(1).isEmpty() || entitled.contains({user, row.text(1)}))
            joining.erase(user);
        else
            changed.emplace_back(user);
    }));
    TRY(writeByKeys(m_database, u"DELETE FROM team_member WHERE team_id = ? AND user_id IN %1"_s, {id}, changed));
    std::vector<ColumnValues> rows;
    for (const auto &[user, row] : joining) {
        rows.push_back(row);
        changed.emplace_back(user);
    }
    TRY(insertRows(m_database, u"team_member"_s, rows));
    m_transaction.publish(u"team"_s, QString::number(id.value));
    return forKeyBatches({}, changed, [this](const QString &list, const SqlValues &users) {
        return noteAffected(m_database, "user", ObjectChange::Changed, u"id IN "_s + list, users);
    });
}

} // namespace mdash
