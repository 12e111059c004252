#include "features/signin/oauth/grantsstore.h"

#include "api/codec/describedjson.h"
#include "base/epochtime.h"
#include "base/json.h"
#include "base/try.h"
#include "features/identity/people/identitiesstore.h"
#include "features/operations/audit/auditstore.h"
#include "platform/crypto/random.h"
#include "platform/storage/columns.h"
#include "platform/storage/pruning.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

const QString grantIsUnused = u"NOT EXISTS (SELECT 1 FROM user_session s WHERE s.grant_uid = oauth_grant.uid AND s.revoked_at IS NULL)"_s;

SecretPlace grantPlace(const QString &uid)
{
    return {OrgId{}, u"oauth_grant"_s, uid, u"tokens"_s};
}

/// DBNOW plus NULL is NULL.
SqlValue millisOrNull(std::optional<Millis> span)
{
    return span ? SqlValue(static_cast<qint64>(span->count())) : SqlValue(std::nullopt);
}

SqlValue grantTimeOrNull(std::optional<TimePoint> time)
{
    return time ? SqlValue(epochMillisOf(*time)) : SqlValue(std::nullopt);
}

/// Without a refresh token, the refresh can only end the session, so it must not be early.
std::optional<Millis> refreshDelayOf(const OAuthTokens &tokens)
{
    if (!tokens.lifetime || tokens.refresh.isEmpty())
        return tokens.lifetime;
    return *tokens.lifetime - std::min<Millis>(*tokens.lifetime / 4, 60s);
}

} // namespace

Result<QByteArray> GrantsStore::encrypt(const QString &uid, const OAuthTokens &tokens)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("access", tokens.access.reveal().toStdString()).member("refresh", tokens.refresh.reveal().toStdString());
    json.member("id", tokens.id.reveal().toStdString()).member("basic", tokens.usedBasicAuth);
    json.rawMember("claims", jsonOf(tokens.signInClaims)).endObject();
    return m_secrets.seal(grantPlace(uid), Secret(QByteArray::fromStdString(text)));
}

Result<QString> GrantsStore::insert(const Origin &origin, const OAuthTokens &tokens, bool refreshes)
{
    const QString uid = randomUid();
    const QByteArray encrypted = TRY(encrypt(uid, tokens));
    TRY(m_database.execute(
        u"INSERT INTO oauth_grant (uid, provider, subject_hash, sid_hash, tokens, expires_at, refresh_at, claim, created_at)"
        " VALUES (?, ?, ?, ?, ?, DBNOW + ?, DBNOW + ?, 0, DBNOW)"_s,
        {uid, origin.provider, IdentitiesStore::hashOf(origin.subject), IdentitiesStore::hashOf(origin.sid), encrypted,
         millisOrNull(tokens.lifetime), millisOrNull(refreshes ? refreshDelayOf(tokens) : std::nullopt)}));
    return uid;
}

Result<std::optional<OAuthGrant>> GrantsStore::ofSession(SessionId id)
{
    static constexpr Columns columns({"g.uid",
                                      "g.provider",
                                      "s.user_id",
                                      "g.tokens",
                                      "g.claim",
                                      "g.expires_at",
                                      "g.refresh_at",
                                      "g.failing_since",
                                      "g.wait_from",
                                      {"now", "DBNOW"}});
    QByteArray encrypted;
    auto grant = TRY(m_database.selectOne(
        columns.select(u"FROM user_session s JOIN oauth_grant g ON g.uid = s.grant_uid WHERE s.id = ?"_s), {id}, [&](const Row &row) {
            const auto time = [&](int column) {
                return row.isNull(column) ? std::nullopt : std::optional(fromEpochMillis(row.integer(column)));
            };
            encrypted = row.bytes(columns["tokens"]);
            return OAuthGrant{.uid = row.text(columns["uid"]),
                              .provider = row.text(columns["provider"]),
                              .session = id,
                              .userId = row.id<UserId>(columns["user_id"]),
                              .claim = row.integer(columns["claim"]),
                              .expiresAt = time(columns["expires_at"]),
                              .refreshAt = time(columns["refresh_at"]),
                              .failingSince = time(columns["failing_since"]),
                              .waitFrom = time(columns["wait_from"]),
                              .now = fromEpochMillis(row.integer(columns["now"]))};
        }));
    if (!grant)
        return grant;
    const Secret text = TRY(m_secrets.open(grantPlace(grant->uid), encrypted));
    const JsonDocument document = TRY(JsonDocument::parse(text.reveal().toStdString()));
    const auto token = [&](const char *name) { return Secret(document.root()[name].text().toUtf8()); };
    grant->tokens = {token("access"), token("refresh"), token("id"), document.root()["basic"].boolean()};
    for (const JsonValue &name : document.root()["claims"].elements())
        grant->tokens.signInClaims.append(name.text());
    return grant;
}

Result<bool> GrantsStore::isWithoutOAuth(SessionId id)
{
    const auto found =
        TRY(m_database.selectOne(u"SELECT grant_uid FROM user_session WHERE id = ?"_s, {id}, [](const Row &row) { return row.isNull(0); }));
    return found.value_or(false);
}

Result<bool> GrantsStore::isOutdated(const OAuthGrant &grant)
{
    const auto current = TRY(m_database.selectOne(
        u"SELECT uid FROM oauth_grant WHERE uid = ? AND NOT (%1) AND NOT EXISTS (SELECT 1 FROM oauth_grant n"
        " WHERE n.subject_hash = oauth_grant.subject_hash AND n.provider = oauth_grant.provider AND n.created_at > ?)"_s.arg(grantIsUnused),
        {grant.uid, epochMillisOf(grant.now)}, [](const Row &row) { return row.text(0); }));
    return !current;
}

Result<bool> GrantsStore::isWorking(const QString &uid)
{
    const auto found = TRY(m_database.selectOne(u"SELECT failing_since FROM oauth_grant WHERE uid = ?"_s, {uid},
                                                [](const Row &row) { return row.isNull(0); }));
    return found.value_or(false);
}

Result<void> GrantsStore::copyRefreshTime(const QString &uid)
{
    TRY(m_database.execute(u"UPDATE user_session SET refresh_at = (SELECT CASE WHEN g.wait_from < g.refresh_at OR g.refresh_at IS NULL"
                           " THEN g.wait_from ELSE g.refresh_at END FROM oauth_grant g WHERE g.uid = ?) WHERE grant_uid = ?"_s,
                           {uid, uid}));
    return {};
}

Result<bool> GrantsStore::postpone(OAuthGrant &grant, std::optional<Millis> delay, std::optional<TimePoint> waitFrom)
{
    const bool isOwner = TRY(m_database.transact([&](Transaction &) -> Result<bool> {
        const qint64 changed = TRY(m_database.execute(
            u"UPDATE oauth_grant SET claim = claim + 1, refresh_at = DBNOW + ?, failing_since = ?, wait_from = ?"
            " WHERE uid = ? AND claim = ?"_s,
            {millisOrNull(delay), grantTimeOrNull(grant.failingSince), grantTimeOrNull(waitFrom), grant.uid, grant.claim}));
        if (changed > 0)
            TRY(copyRefreshTime(grant.uid));
        return changed > 0;
    }));
    if (isOwner) {
        ++grant.claim;
        grant.waitFrom = waitFrom;
    }
    return isOwner;
}

Result<void> GrantsStore::endWait(const OAuthGrant &grant)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        const qint64 changed = TRY(m_database.execute(u"UPDATE oauth_grant SET wait_from = NULL WHERE uid = ? AND wait_from = ?"_s,
                                                      {grant.uid, grantTimeOrNull(grant.waitFrom)}));
        return changed > 0 ? copyRefreshTime(grant.uid) : Result<void>();
    });
}

Result<void> GrantsStore::storeRefreshed(const OAuthGrant &grant, OAuthTokens tokens)
{
    const QString &uid = grant.uid;
    tokens.id = tokens.id.isEmpty() ? grant.tokens.id : tokens.id;
    const QByteArray encrypted = TRY(encrypt(uid, tokens));
    return m_database.transact([&](Transaction &) -> Result<void> {
        TRY(m_database.execute(u"UPDATE oauth_grant SET tokens = ?, expires_at = DBNOW + ?, refresh_at = DBNOW + ?, claim = claim + 1,"
                               " failing_since = NULL WHERE uid = ?"_s,
                               {encrypted, millisOrNull(tokens.lifetime), millisOrNull(refreshDelayOf(tokens)), uid}));
        return copyRefreshTime(uid);
    });
}

Result<void> GrantsStore::auditEnd(const QString &uid, const QString &reason)
{
    const auto read = [&](const Row &row) {
        return AuditEvent{.actor = row.text(1),
                          .actorKind = u"user"_s,
                          .userId = row.integer(0),
                          .node = m_nodeName,
                          .action = u"sign out with oauth_"_s + row.text(2),
                          .kind = u"session"_s,
                          .object = QString::number(row.integer(0)),
                          .status = 200,
                          .reason = reason.left(190).remove(QChar::Null),
                          .objectName = row.text(1)};
    };
    const auto event =
        TRY(m_database.selectOne(u"SELECT u.id, u.login, g.provider FROM oauth_grant g JOIN user_session s ON s.grant_uid = g.uid"
                                 " JOIN user_account u ON u.id = s.user_id WHERE g.uid = ? AND s.revoked_at IS NULL LIMIT 1"_s,
                                 {uid}, read));
    if (event)
        TRY(AuditStore(m_database).insert(*event));
    return {};
}

Result<void> GrantsStore::endWhere(Transaction &transaction, const QString &condition, const SqlValues &values, const QString &reason)
{
    const auto uids = TRY(m_database.select(u"SELECT uid FROM oauth_grant WHERE %1 {forupdate}"_s.arg(condition), values,
                                            [](const Row &row) { return row.text(0); }));
    for (const QString &uid : uids) {
        TRY(auditEnd(uid, reason));
        const auto sessions = TRY(
            m_database.select(u"SELECT id FROM user_session WHERE grant_uid = ?"_s, {uid}, [](const Row &row) { return row.integer(0); }));
        for (const qint64 id : sessions)
            transaction.publish(u"session"_s, QString::number(id));
        TRY(m_database.execute(
            u"UPDATE user_session SET revoked_at = DBNOW, revoked_why = 'provider' WHERE grant_uid = ? AND revoked_at IS NULL"_s, {uid}));
        TRY(m_database.execute(u"DELETE FROM oauth_grant WHERE uid = ?"_s, {uid}));
    }
    return {};
}

Result<void> GrantsStore::end(const OAuthGrant &grant, const QString &reason)
{
    return m_database.transact(
        [&](Transaction &transaction) { return endWhere(transaction, u"uid = ? AND claim = ?"_s, {grant.uid, grant.claim}, reason); });
}

Result<void> GrantsStore::end(const QString &uid, const QString &reason)
{
    return m_database.transact([&](Transaction &transaction) { return endWhere(transaction, u"uid = ?"_s, {uid}, reason); });
}

Result<void> GrantsStore::endAll(Transaction &transaction, const Origin &origin)
{
    const QString subject = IdentitiesStore::hashOf(origin.subject), sid = IdentitiesStore::hashOf(origin.sid);
    const QString reason = u"back-channel logout"_s;
    if (origin.sid.isEmpty())
        return endWhere(transaction, u"provider = ? AND subject_hash = ?"_s, {origin.provider, subject}, reason);
    if (origin.subject.isEmpty())
        return endWhere(transaction, u"provider = ? AND sid_hash = ?"_s, {origin.provider, sid}, reason);
    // A grant whose ID token had no sid may belong to any of the user's sessions at the provider.
    return endWhere(transaction, u"provider = ? AND subject_hash = ? AND sid_hash IN (?, ?)"_s,
                    {origin.provider, subject, sid, IdentitiesStore::hashOf({})}, reason);
}

Result<void> GrantsStore::removeIfUnused(const QString &uid)
{
    TRY(m_database.execute(u"DELETE FROM oauth_grant WHERE uid = ? AND "_s + grantIsUnused, {uid}));
    return {};
}

/// A new grant has no session for a moment.
Result<qint64> GrantsStore::removeUnused(Database &database, qint64 limit)
{
    return pruneRows(database, {u"oauth_grant"_s, u"created_at < SCANNOW - 60000 AND "_s + grantIsUnused, {}, {u"uid"_s}}, limit);
}

} // namespace mdash
