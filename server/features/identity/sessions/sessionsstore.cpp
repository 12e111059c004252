#include "features/identity/sessions/sessionsstore.h"

#include "base/try.h"
#include "features/identity/sessions/sessionnoticesstore.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables sessionTables{{u"user_session"_s, Copied::Writable}};

namespace {

const QString findSession =
    u"SELECT s.id, s.n, s.created_at, s.rotated_at, s.first_seen_at, s.revoked_at, DBNOW,"
    " u.id, u.login, u.name, u.email, u.is_admin, u.is_disabled, u.org_id, u.last_seen_at, m.role, s.writes_until, s.write_reason,"
    " s.refresh_at FROM user_session s LEFT JOIN user_account u ON u.id = s.user_id"
    " LEFT JOIN org_user m ON m.user_id = s.user_id AND m.org_id = CASE WHEN ? > 0 THEN ? ELSE u.org_id END"
    " WHERE s.sid_hash = ?"_s;

/// Parameters: the absolute and the idle lifetime.
const QString servingSessions = u" FROM user_session s JOIN user_account u ON u.id = s.user_id WHERE s.revoked_at IS NULL"
                                " AND u.is_disabled = 0 AND s.created_at > SCANNOW - ? AND s.rotated_at > SCANNOW - ?"_s;

SqlValues lifetimeValues(const SessionLifetimes &lifetimes)
{
    return {static_cast<qint64>(lifetimes.absolute.count()), static_cast<qint64>(lifetimes.idle.count())};
}

StoredSession readSession(const Row &row, OrgId wantedOrg)
{
    StoredSession session{row.id<SessionId>(0), {row.integer(1), row.integer(2), row.integer(3), row.optionalInteger(4), !row.isNull(5)}, {}};
    Identity &identity = session.identity;
    identity.userId = row.id<UserId>(7);
    identity.login = row.text(8);
    identity.name = row.text(9);
    identity.email = row.text(10);
    identity.isServerAdmin = row.truth(11);
    identity.isDisabled = row.truth(12);
    identity.orgId = wantedOrg.isSet() ? wantedOrg : row.id<OrgId>(13);
    identity.lastSeenAt = row.optionalInteger(14);
    identity.role = row.isNull(15) ? OrgRole::None : parseRole(row.text(15)).value_or(OrgRole::None);
    identity.isMember = !row.isNull(15);
    session.state.now = row.integer(6);
    session.state.userIsGoneOrDisabled = !identity.userId.isSet() || identity.isDisabled;
    session.writesUntil = row.optionalInteger(16);
    session.writeReason = row.text(17);
    session.isRefreshDue = !row.isNull(18) && row.integer(18) <= session.state.now;
    return session;
}

} // namespace

Result<std::optional<StoredSession>> SessionsStore::find(const QString &sidHash, OrgId wantedOrg)
{
    return m_database.selectShared(findSession, {wantedOrg, wantedOrg, sidHash},
                                   [&](const Row &row) { return readSession(row, wantedOrg); });
}

Result<SessionId> SessionsStore::insert(UserId userId, const QString &sidHash, const QString &clientIp, const QString &userAgent, qint64 n,
                                        const QString &grantUid)
{
    return m_database.transact([&](Transaction &) -> Result<SessionId> {
        const auto id =
            m_database.insert(u"INSERT INTO user_session (sid_hash, user_id, n, created_at, rotated_at, seen_at, client_ip, user_agent)"
                              " VALUES (?, ?, ?, DBNOW, DBNOW, DBNOW, ?, ?)"_s,
                              {sidHash, userId, n, clientIp, userAgent});
        if (!id)
            return tl::unexpected(id.error());
        if (!m_isOnCopy) // its users are read-only
            TRY(m_database.execute(u"UPDATE user_account SET last_seen_at = DBNOW WHERE id = ?"_s, {userId}));
        if (!grantUid.isEmpty())
            TRY(attachGrant(SessionId{*id}, grantUid));
        return SessionId{*id};
    });
}

Result<void> SessionsStore::attachGrant(SessionId id, const QString &grantUid)
{
    const auto refreshAt = TRY(m_database.selectOne(u"SELECT COALESCE(wait_from, refresh_at) FROM oauth_grant WHERE uid = ? {forupdate}"_s,
                                                    {grantUid}, [](const Row &row) { return row.optionalInteger(0); }));
    if (!refreshAt)
        return fail(ErrorCode::Unauthenticated, userText("auth.tokenRevoked", u"Token revoked"_s), u"session.revoked"_s);
    TRY(m_database.execute(u"UPDATE user_session SET grant_uid = ?, refresh_at = ? WHERE id = ?"_s, {grantUid, *refreshAt, id}));
    return {};
}

Result<void> SessionsStore::markSeen(SessionId id, qint64 k)
{
    return m_database
        .execute(u"UPDATE user_session SET first_seen_at = DBNOW, seen_at = DBNOW, rotated_at = DBNOW"
                 " WHERE id = ? AND n = ? AND first_seen_at IS NULL AND revoked_at IS NULL"_s,
                 {id, k})
        .map([](qint64) {});
}

Result<bool> SessionsStore::rotate(SessionId id, qint64 k, const QString &clientIp, const QString &userAgent)
{
    return m_database
        .execute(u"UPDATE user_session SET n = n + 1, rotated_at = DBNOW, first_seen_at = NULL, client_ip = ?, user_agent = ?"
                 " WHERE id = ? AND n = ? AND revoked_at IS NULL"_s,
                 {clientIp, userAgent, id, k})
        .map(anyRow);
}

Result<bool> SessionsStore::renew(SessionId id, const QString &clientIp, const QString &userAgent)
{
    return m_database
        .execute(u"UPDATE user_session SET first_seen_at = DBNOW, rotated_at = DBNOW, seen_at = DBNOW, client_ip = ?, user_agent = ?"
                 " WHERE id = ? AND revoked_at IS NULL"_s,
                 {clientIp, userAgent, id})
        .map(anyRow);
}

Result<void> SessionsStore::moveAhead(SessionId id, qint64 k)
{
    return m_database
        .execute(u"UPDATE user_session SET n = ?, rotated_at = DBNOW, first_seen_at = DBNOW"
                 " WHERE id = ? AND n < ? AND revoked_at IS NULL"_s,
                 {k, id, k})
        .map([](qint64) {});
}

Result<qint64> SessionsStore::numberOf(SessionId id)
{
    return m_database
        .selectOne(u"SELECT n FROM user_session WHERE id = ? AND revoked_at IS NULL"_s, {id}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &n) { return n.value_or(0); });
}

Result<bool> SessionsStore::revoke(Transaction &transaction, SessionId id, const QString &why)
{
    const auto ended = m_database.execute(
        u"UPDATE user_session SET revoked_at = DBNOW, revoked_why = ? WHERE id = ? AND revoked_at IS NULL"_s, {why, id});
    if (!ended)
        return tl::unexpected(ended.error());
    if (*ended > 0)
        transaction.publish(u"session"_s, QString::number(id.value));
    return *ended > 0;
}

Result<bool> SessionsStore::revoke(SessionId id, const QString &why)
{
    return m_database.transact([&](Transaction &transaction) { return revoke(transaction, id, why); });
}

Result<bool> SessionsStore::revokeReplayed(SessionId id, const Identity &user, const QString &clientIp, const QString &userAgent)
{
    return m_database.transact([&](Transaction &transaction) {
        return revoke(transaction, id, u"replay"_s).and_then([&](bool isEnded) -> Result<bool> {
            if (!isEnded)
                return false;
            return endCodesOf(user.userId)
                .and_then([&](qint64) { return recordHistory(m_database, u"session-replayed"_s, {}, user.login, clientIp); })
                .and_then([&] { return SessionNoticesStore(m_database).insert(user.userId, clientIp, userAgent); })
                .map([] { return true; });
        });
    });
}

Result<bool> SessionsStore::revokeOf(UserId userId, SessionId id, const QString &why)
{
    const auto isHis = m_database.selectOne(u"SELECT 1 FROM user_session WHERE id = ? AND user_id = ? AND revoked_at IS NULL"_s,
                                            {id, userId}, [](const Row &) { return true; });
    if (!isHis)
        return tl::unexpected(isHis.error());
    if (!*isHis)
        return false;
    return m_database.transact(
        [&](Transaction &transaction) { return endCodesOf(userId).and_then([&](qint64) { return revoke(transaction, id, why); }); });
}

/// A session can make a code, which would outlive it.
Result<qint64> SessionsStore::endCodesOf(UserId userId)
{
    return m_database.execute(u"DELETE FROM sign_in_code WHERE user_id = ?"_s, {userId});
}

Result<qint64> SessionsStore::revokeAllOf(UserId userId, const QString &why)
{
    return m_database.transact([&](Transaction &transaction) -> Result<qint64> {
        if (const auto gone = endCodesOf(userId); !gone)
            return gone;
        const auto ended = m_database.execute(
            u"UPDATE user_session SET revoked_at = DBNOW, revoked_why = ? WHERE user_id = ? AND revoked_at IS NULL"_s, {why, userId});
        if (ended && *ended > 0)
            transaction.publish(u"session"_s, u"user %1"_s.arg(userId.value));
        return ended;
    });
}

Result<qint64> SessionsStore::countSeenWithin(std::chrono::milliseconds span)
{
    const auto count = m_database.selectOne(u"SELECT COUNT(*) FROM user_session WHERE revoked_at IS NULL AND seen_at > SCANNOW - ?"_s,
                                            {static_cast<qint64>(span.count())}, [](const Row &row) { return row.integer(0); });
    return count ? Result<qint64>(count->value_or(0)) : tl::unexpected(count.error());
}

Result<qint64> SessionsStore::removeEnded(const SessionLifetimes &lifetimes, std::chrono::milliseconds keptFor, qint64 most)
{
    const auto longAgo = [&](std::chrono::milliseconds lifetime) { return static_cast<qint64>((lifetime + keptFor).count()); };
    const QString hasEnded = u"revoked_at < SCANNOW - ? OR created_at < SCANNOW - ? OR rotated_at < SCANNOW - ?"_s;
    return pruneRows(m_database, {u"user_session"_s, hasEnded, {longAgo({}), longAgo(lifetimes.absolute), longAgo(lifetimes.idle)}}, most);
}

Result<std::vector<SessionEntry>> SessionsStore::listOf(UserId userId, const SessionLifetimes &lifetimes)
{
    return m_database.select(
        u"SELECT id, client_ip, user_agent, created_at, seen_at FROM user_session WHERE user_id = ? AND revoked_at IS NULL"
        " AND created_at > DBNOW - ? AND rotated_at > DBNOW - ? ORDER BY seen_at DESC, id DESC"_s,
        {userId, static_cast<qint64>(lifetimes.absolute.count()), static_cast<qint64>(lifetimes.idle.count())}, [](const Row &row) {
            return SessionEntry{row.id<SessionId>(0), row.text(1), row.text(2), row.integer(3), row.integer(4)};
        });
}

Result<ListPage<OwnedSession>> SessionsStore::list(UserId owner, const SessionLifetimes &lifetimes, qint64 offset, qint64 limit)
{
    QString serving = servingSessions;
    SqlValues values = lifetimeValues(lifetimes);
    if (owner.isSet()) {
        serving += u" AND s.user_id = ?"_s;
        values.emplace_back(owner);
    }
    const auto total = m_database.selectOne(u"SELECT COUNT(*)"_s + serving, values, [](const Row &row) { return row.integer(0); });
    if (!total)
        return tl::unexpected(total.error());
    values.emplace_back(limit);
    values.emplace_back(offset);
    const auto read = [](const Row &row) {
        const SessionEntry entry{row.id<SessionId>(0), row.text(1), row.text(2), row.integer(3), row.integer(4)};
        return OwnedSession{entry, row.id<UserId>(5), row.text(6), row.integer(7) == 0};
    };
    const QString columns = u"SELECT s.id, s.client_ip, s.user_agent, s.created_at, s.seen_at, u.id, u.login, s.n"_s;
    return m_database.select(columns + serving + u" ORDER BY s.id LIMIT ? OFFSET ?"_s, values, read)
        .map([&](std::vector<OwnedSession> rows) { return ListPage<OwnedSession>{std::move(rows), total->value_or(0)}; });
}

Result<std::vector<SessionCount>> SessionsStore::countByUser(const SessionLifetimes &lifetimes)
{
    return m_database.select(u"SELECT s.user_id, COUNT(*)"_s + servingSessions + u" GROUP BY s.user_id ORDER BY s.user_id"_s,
                             lifetimeValues(lifetimes), [](const Row &row) { return SessionCount{row.integer(0), row.integer(1)}; });
}

} // namespace mdash
