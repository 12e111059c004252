#include "features/signin/accounts/syncstore.h"

#include "base/try.h"
#include "features/identity/people/identitiesstore.h"
#include "features/identity/people/namesstore.h"
#include "features/identity/people/usersstore.h"
#include "platform/storage/columns.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A team that has groups, or of which the user is a synchronised member.
struct SyncedTeam
{
    OrgId orgId;
    SignInTeam team;
    bool isMember = false, isExternalMember = false;
};

Result<std::map<TeamId, SyncedTeam>> syncedTeamsOf(Database &database, UserId userId, const std::function<bool(const QString &)> &isInGroup)
{
    static constexpr Columns columns({"t.id", "t.org_id", "t.name", {"org_name", "o.name"}, "g.group_id", "m.is_external"});
    std::map<TeamId, SyncedTeam> teams;
    TRY(database.forEach(
        columns.select(u"FROM org_user u JOIN org o ON o.id = u.org_id JOIN team t ON t.org_id = u.org_id"
                       " LEFT JOIN team_group g ON g.team_id = t.id LEFT JOIN team_member m ON m.team_id = t.id AND m.user_id = u.user_id"
                       " WHERE u.user_id = ? AND (g.team_id IS NOT NULL OR m.is_external = 1)"_s),
        {userId}, [&](const Row &row) {
            SyncedTeam &synced = teams[row.id<TeamId>(columns["id"])];
            const bool matches = !row.isNull(columns["group_id"]) && isInGroup(row.text(columns["group_id"]));
            synced = {
                row.id<OrgId>(columns["org_id"]),
                {row.text(columns["org_name"]), row.text(columns["name"]), matches ? row.text(columns["group_id"]) : synced.team.group},
                !row.isNull(columns["is_external"]),
                row.truth(columns["is_external"])};
        }));
    return teams;
}

} // namespace

Result<void> SyncStore::lockUser(UserId userId)
{
    return m_database.forEach(u"SELECT id FROM user_account WHERE id = ? {forupdate}"_s, {userId}, [](const Row &) {});
}

Result<SyncStore::TeamChanges> SyncStore::syncTeams(Transaction &transaction, UserId userId, const QStringList &groups,
                                                    Qt::CaseSensitivity sensitivity)
{
    const auto keyOf = [sensitivity](const QString &group) { return sensitivity == Qt::CaseSensitive ? group : group.toCaseFolded(); };
    QSet<QString> keys;
    for (const QString &group : groups)
        keys.insert(keyOf(group));
    const auto teams = TRY(syncedTeamsOf(m_database, userId, [&](const QString &group) { return keys.contains(keyOf(group)); }));
    TeamChanges changes;
    for (const auto &[id, synced] : teams) {
        const bool belongs = !synced.team.group.isEmpty();
        if (belongs || synced.isExternalMember)
            changes.teams.push_back(synced.team);
        if (belongs ? synced.isMember : !synced.isExternalMember)
            continue;
        TRY(m_database.execute(belongs ? u"INSERT INTO team_member (org_id, team_id, user_id, permission, is_external, created_at)"
                                         " VALUES (?, ?, ?, 0, 1, DBNOW)"_s
                                       : u"DELETE FROM team_member WHERE org_id = ? AND team_id = ? AND user_id = ?"_s,
                               {synced.orgId, id, userId}));
        (belongs ? changes.joined : changes.left).append(synced.team.name);
        transaction.publish(u"team"_s, QString::number(id.value));
    }
    if (!changes.joined.isEmpty() || !changes.left.isEmpty())
        TRY(NamesStore(m_database, nullptr).recordChange());
    return changes;
}

Result<void> SyncStore::recordConflict(const ExternalUser &user, UserId existing)
{
    // A changed conflict gets a new id, so an administrator always links exactly what they saw.
    const QString hash = IdentitiesStore::hashOf(user.subject);
    TRY(m_database.execute(u"DELETE FROM identity_conflict WHERE method = ? AND subject_hash = ? AND user_id <> ?"_s,
                           {user.method, hash, existing}));
    TRY(m_database.execute(u"INSERT INTO identity_conflict (method, subject_hash, subject, login, email, user_id, created_at)"
                           " VALUES (?, ?, ?, ?, ?, ?, DBNOW) {ifabsent method}"_s,
                           {user.method, hash, user.subject, user.login.trimmed(), user.email.trimmed(), existing}));
    return {};
}

Result<std::vector<IdentityConflict>> SyncStore::conflicts()
{
    static constexpr Columns columns(
        {"c.id", "c.method", "c.subject", "c.login", "c.email", "c.user_id", {"user_login", "u.login"}, "u.is_admin", "c.created_at"});
    return m_database.select(
        columns.select(u"FROM identity_conflict c JOIN user_account u ON u.id = c.user_id WHERE NOT EXISTS (SELECT 1 FROM user_identity i"
                       " WHERE i.method = c.method AND i.subject_hash = c.subject_hash) ORDER BY c.id DESC LIMIT 200"_s),
        {}, [](const Row &row) {
            const QString method = row.text(columns["method"]);
            return IdentityConflict{.id = row.integer(columns["id"]),
                                    .provider = method == "authproxy"_L1 ? u"proxy"_s : method.mid(method.indexOf(u'_') + 1),
                                    .subject = row.text(columns["subject"]),
                                    .login = row.text(columns["login"]),
                                    .email = row.text(columns["email"]),
                                    .userId = row.integer(columns["user_id"]),
                                    .userLogin = row.text(columns["user_login"]),
                                    .userIsServerAdmin = row.truth(columns["is_admin"]),
                                    .time = row.integer(columns["created_at"])};
        });
}

Result<UserId> SyncStore::resolveConflict(Transaction &transaction, qint64 id, bool links, SessionId kept)
{
    const auto identity = TRY(m_database.selectOne(u"SELECT method, subject, user_id FROM identity_conflict WHERE id = ? {forupdate}"_s,
                                                   {id}, [](const Row &row) {
                                                       return LinkedIdentity{row.text(0), row.text(1), row.id<UserId>(2)};
                                                   }));
    const auto resolved = fail(ErrorCode::NotFound, userText("signIn.conflictNotFound", u"This conflict no longer exists."_s));
    if (!identity)
        return resolved;
    if (links) {
        IdentitiesStore identities(m_database);
        const bool isLinked = TRY(identities.link(*identity));
        if (!isLinked)
            return resolved;
        TRY(identities.unlink({identity->method, {}, identity->userId}));
        TRY(UsersStore(m_database).signOut(transaction, identity->userId, u"linked"_s, kept));
    }
    TRY(m_database.execute(u"DELETE FROM identity_conflict WHERE id = ?"_s, {id}));
    return identity->userId;
}

Result<qint64> SyncStore::removeOldConflicts()
{
    constexpr qint64 retention = std::chrono::milliseconds(std::chrono::days(30)).count();
    return m_database.execute(u"DELETE FROM identity_conflict WHERE created_at < SCANNOW - ?"_s, {retention});
}

} // namespace mdash
