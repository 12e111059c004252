#include "features/signin/accounts/syncstore.h"

#include "base/try.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/pruning.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> SyncStore::lockUser(UserId userId)
{
    return m_database.forEach(u"SELECT id FROM user_account WHERE id = ? {forupdate}"_s, {userId}, [](const Row &) {});
}

Result<QStringList> SyncStore::methodsByLatestSignIn(UserId userId)
{
    QStringList methods;
    QString latest;
    TRY(m_database.forEach(u"SELECT i.method, u.sign_in_method FROM user_identity i JOIN user_account u ON u.id = i.user_id"
                           " WHERE u.id = ? ORDER BY i.created_at DESC, i.method DESC"_s,
                           {userId}, [&](const Row &row) {
                               methods.append(row.text(0));
                               latest = row.text(1);
                           }));
    if (latest.isEmpty() && methods.size() > 1) { // the audit log may still know it
        TRY(m_database.forEach(u"SELECT operation FROM audit_event WHERE object_key = ? AND object_kind = 'session' AND status = 200"
                               " AND operation LIKE 'sign in with %' ORDER BY id DESC LIMIT 1"_s,
                               {QString::number(userId.value)}, [&](const Row &row) { latest = row.text(0).section(u' ', -1); }));
    }
    if (methods.removeAll(latest) > 0)
        methods.prepend(latest);
    return methods;
}

Result<void> SyncStore::setSignInMethod(UserId userId, const QString &method)
{
    const qint64 changed = TRY(
        m_database.execute(u"UPDATE user_account SET sign_in_method = ? WHERE id = ? AND sign_in_method <> ?"_s, {method, userId, method}));
    return changed > 0 ? forgetAppliedHeaders(userId) : Result<void>();
}

Result<void> SyncStore::forgetAppliedHeaders(UserId userId)
{
    return m_database.defer(u"UPDATE user_identity SET sync_hash = '' WHERE user_id = ? AND sync_hash <> ''"_s, {userId});
}

Result<void> SyncStore::setMethodOfRoles(UserId userId, const QString &method, const OrgRoles &roles)
{
    SqlValues organisations;
    for (const auto &[orgId, role] : roles)
        organisations.emplace_back(orgId);
    return writeByKeys(m_database, u"UPDATE org_user SET sync_method = ? WHERE user_id = ? AND sync_method <> ? AND org_id IN %1"_s,
                       {method, userId, method}, organisations);
}

Result<bool> SyncStore::setMarkedDisabled(UserId userId, const QString &method, bool isMarked)
{
    return m_database
        .execute(u"UPDATE user_identity SET is_marked_disabled = ? WHERE user_id = ? AND method = ? AND is_marked_disabled <> ?"_s,
                 {isMarked, userId, method, isMarked})
        .map(anyRow);
}

Result<qint64> SyncStore::endSessions(Transaction &transaction, UserId userId, const QString &method)
{
    TRY(forgetAppliedHeaders(userId));
    transaction.publish(u"session"_s, u"user %1"_s.arg(userId.value));
    if (method == "jwt"_L1)
        return 0;
    QString condition = u"user_id = ?"_s;
    SqlValues values{userId};
    if (method.startsWith("oauth_"_L1)) {
        condition += " AND grant_uid IN (SELECT uid FROM oauth_grant WHERE provider = ?)"_L1;
        values.emplace_back(method.section(u'_', 1));
    } else if (!method.isEmpty()) {
        condition += " AND COALESCE(grant_uid, '') = ''"_L1;
    }
    TRY(m_database.execute(u"DELETE FROM sign_in_code WHERE "_s + condition, values));
    return m_database.execute(
        u"UPDATE user_session SET revoked_at = DBNOW, revoked_why = 'provider' WHERE revoked_at IS NULL AND "_s + condition, values);
}

Result<void> SyncStore::recordConflict(const ExternalUser &user, UserId existing)
{
    // A changed conflict gets a new id, so an administrator always links exactly what they saw.
    const QString hash = IdentitiesStore::hashOf(user.subject);
    TRY(m_database.execute(u"DELETE FROM identity_conflict WHERE method = ? AND subject_hash = ? AND (user_id <> ? OR stable_id <> ?)"_s,
                           {user.method, hash, existing, user.stableId}));
    TRY(m_database.execute(u"INSERT INTO identity_conflict (method, subject_hash, subject, stable_id, login, email, user_id, created_at)"
                           " VALUES (?, ?, ?, ?, ?, ?, ?, DBNOW) {ifabsent method}"_s,
                           {user.method, hash, user.subject, user.stableId, user.login.trimmed(), user.email.trimmed(), existing}));
    return {};
}

Result<std::vector<IdentityConflict>> SyncStore::conflicts()
{
    static constexpr Columns columns(
        {"c.id", "c.method", "c.subject", "c.login", "c.email", "c.user_id", {"user_login", "u.login"}, "u.is_admin", "c.created_at"});
    return m_database.select(
        columns.select(
            u"FROM identity_conflict c JOIN user_account u ON u.id = c.user_id WHERE NOT EXISTS (SELECT 1 FROM user_identity i"
            " WHERE i.method = c.method AND i.subject_hash = c.subject_hash AND (c.stable_id = '' OR i.stable_id IN ('', c.stable_id)))"
            " ORDER BY c.id DESC LIMIT 200"_s),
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

Result<std::optional<LinkedIdentity>> SyncStore::takeConflict(qint64 id)
{
    const auto identity = TRY(m_database.selectOne(
        u"SELECT method, subject, user_id, stable_id FROM identity_conflict WHERE id = ? {forupdate}"_s, {id},
        [](const Row &row) { return LinkedIdentity{row.text(0), row.text(1), row.id<UserId>(2), false, row.text(3)}; }));
    TRY(m_database.execute(u"DELETE FROM identity_conflict WHERE id = ?"_s, {id}));
    return identity;
}

Result<qint64> SyncStore::removeOldConflicts(qint64 limit)
{
    constexpr qint64 retention = std::chrono::milliseconds(std::chrono::days(30)).count();
    return pruneRows(m_database, {u"identity_conflict"_s, u"created_at < SCANNOW - ?"_s, {retention}}, limit);
}

} // namespace mdash
