#include "features/identity/sessions/authenticationstore.h"

#include "features/identity/people/externalaccount.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

OrgRole roleAt(const Row &row, int column)
{
    return row.isNull(column) ? OrgRole::None : parseRole(row.text(column)).value_or(OrgRole::None);
}

Credentials readCredentials(const Row &row, OrgId wantedOrg)
{
    Credentials found{{row.id<UserId>(0), row.text(1), row.text(2), row.text(3)}, row.optionalText(9), row.integer(10)};
    found.identity.isServerAdmin = row.truth(4);
    found.identity.isDisabled = row.truth(5);
    found.identity.orgId = wantedOrg.isSet() ? wantedOrg : row.id<OrgId>(6);
    found.identity.lastSeenAt = row.optionalInteger(7);
    found.identity.role = roleAt(row, 8);
    found.identity.isMember = !row.isNull(8);
    found.linkedMethods = splitLinkedMethods(row.text(11));
    return found;
}

QString selectCredentials(const QString &tables, const QString &key)
{
    return u"SELECT u.id, u.login, u.name, u.email, u.is_admin, u.is_disabled, u.org_id, u.last_seen_at, m.role,"
           " u.password_hash, DBNOW, %1 FROM %2"
           " LEFT JOIN org_user m ON m.user_id = u.id AND m.org_id = CASE WHEN ? > 0 THEN ? ELSE u.org_id END WHERE %3 = ?"_s.arg(
               linkedMethodsSql, tables, key);
}

StoredToken readStoredToken(const Row &row)
{
    StoredToken token{row.id<TokenId>(0), row.id<OrgId>(1), row.integer(2) == 0, row.text(3), roleAt(row, 4)};
    token.expiresAt = row.optionalInteger(5);
    token.revokedAt = row.optionalInteger(6);
    token.lastUsedAt = row.optionalInteger(7);
    token.now = row.integer(8);
    if (token.isApiKey)
        return token;
    token.owner.userId = row.id<UserId>(9);
    token.owner.login = row.text(10);
    token.owner.name = row.text(11);
    token.owner.isDisabled = row.truth(12);
    token.owner.orgId = token.orgId;
    token.owner.role = roleAt(row, 13);
    token.owner.lastSeenAt = row.optionalInteger(14);
    return token;
}

/// Reads cause this write, so it must not wait for a row that a frozen node has locked.
Result<void> touchUnlessLocked(Database &database, const QString &table, const QString &column, qint64 id, std::chrono::milliseconds age)
{
    const QString sql = u"UPDATE %1 SET %2 = DBNOW WHERE id = ?"_s.arg(table, column);
    return database.writeUnlessLocked(table, [&] {
        return database
            .selectOne(u"SELECT 1 FROM %1 WHERE id = ? AND (%2 IS NULL OR %2 < DBNOW - ?) {forupdate} {skiplocked}"_s.arg(table, column),
                       {id, static_cast<qint64>(age.count())}, [](const Row &) { return true; })
            .and_then([&](std::optional<bool> due) { return due ? database.execute(sql, {id}).map([](qint64) {}) : Result<void>(); });
    });
}

} // namespace

Result<std::optional<Credentials>> AuthenticationStore::findCredentials(const QString &loginOrEmail, OrgId wantedOrg)
{
    static const QString sql = selectCredentials(u"user_identifier i JOIN user_account u ON u.id = i.user_id"_s, u"i.name"_s);
    return m_database.selectOne(sql, {wantedOrg, wantedOrg, loginOrEmail.trimmed().toLower()},
                                [&](const Row &row) { return readCredentials(row, wantedOrg); });
}

Result<std::optional<Credentials>> AuthenticationStore::findCredentials(UserId userId, OrgId wantedOrg)
{
    static const QString sql = selectCredentials(u"user_account u"_s, u"u.id"_s);
    return m_database.selectOne(sql, {wantedOrg, wantedOrg, userId}, [&](const Row &row) { return readCredentials(row, wantedOrg); });
}

Result<std::optional<StoredToken>> AuthenticationStore::findToken(const QString &hash)
{
    return m_database.selectShared(
        u"SELECT t.id, t.org_id, t.service_account_id, t.name, t.role, t.expires_at, t.revoked_at, t.last_used_at, DBNOW,"
        " u.id, u.login, u.name, u.is_disabled, m.role, u.last_seen_at FROM api_token t"
        " LEFT JOIN user_account u ON u.id = t.service_account_id"
        " LEFT JOIN org_user m ON m.user_id = t.service_account_id AND m.org_id = t.org_id WHERE t.hash = ?"_s,
        {hash}, readStoredToken);
}

Result<bool> AuthenticationStore::hasTokenHashFrom(const QString &mark)
{
    return m_database.selectOne(u"SELECT 1 FROM api_token WHERE hash >= ? LIMIT 1"_s, {mark}, [](const Row &) { return true; })
        .map([](const std::optional<bool> &found) { return found.has_value(); });
}

Result<void> AuthenticationStore::replaceTokenHash(const QString &former, const QString &hash)
{
    return m_database.execute(u"UPDATE api_token SET hash = ? WHERE hash = ?"_s, {hash, former}).map([](qint64) {});
}

Result<OrgId> AuthenticationStore::organisationByName(const QString &name)
{
    return m_database.selectOne(u"SELECT id FROM org WHERE name = ?"_s, {name}, [](const Row &row) { return row.id<OrgId>(0); })
        .map([](const std::optional<OrgId> &id) { return id.value_or(OrgId{}); });
}

Result<void> AuthenticationStore::touchToken(TokenId id)
{
    return touchUnlessLocked(m_database, u"api_token"_s, u"last_used_at"_s, id.value, std::chrono::minutes(1));
}

Result<void> AuthenticationStore::touchUser(UserId id, std::chrono::milliseconds interval)
{
    return touchUnlessLocked(m_database, u"user_account"_s, u"last_seen_at"_s, id.value, interval);
}

} // namespace mdash
