#include "features/identity/sessions/sessionsservice.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "platform/storage/sqlfailure.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

Q_LOGGING_CATEGORY(lcSessions, "mdash.sessions")

namespace mdash {
namespace {

SessionCheck refuseSession(const UserText &sentence, const QString &messageId, bool clearsCookie = true)
{
    SessionCheck check;
    check.refusal = Error{ErrorCode::Unauthenticated, sentence, messageId, {}};
    check.clearsCookie = clearsCookie;
    return check;
}

SessionCheck failed(const Error &error)
{
    SessionCheck check;
    check.refusal = error;
    return check;
}

SessionCheck servedTo(const StoredSession &session)
{
    SessionCheck check;
    check.id = session.id;
    check.identity = session.identity;
    check.now = session.state.now;
    check.isRefreshDue = session.isRefreshDue;
    check.isReadOnly = session.writesUntil && *session.writesUntil <= session.state.now;
    check.writeReason = check.isReadOnly ? QString() : session.writeReason;
    return check;
}

SessionCheck revoked()
{
    return refuseSession(userText("auth.tokenRevoked", u"Token revoked"_s), u"session.revoked"_s);
}

} // namespace

std::string SessionsService::newSid() const
{
    std::string sid = SessionTokens::newSid();
    if (m_isOnCopy)
        sid.front() = SessionToken::outageMark;
    return sid;
}

Result<StoredSession> SessionsService::make(UserId userId, const std::string &sid, qint64 n, const ClientTraits &client,
                                            const QString &grantUid)
{
    const QString hash = SessionTokens::hashOf(sid);
    if (const auto id = m_store.insert(userId, hash, client.address, client.userAgent, n, grantUid); !id)
        return tl::unexpected(id.error());
    const auto made = m_store.find(hash, OrgId{});
    if (!made)
        return tl::unexpected(made.error());
    if (!*made)
        return fail(ErrorCode::Unavailable, userText("auth.newSessionMissing", u"the new session no longer exists"_s));
    m_counters.signIns.note(client.address.toStdString(), client.isFromStrangeProxy);
    return **made;
}

Result<IssuedToken> SessionsService::begin(UserId userId, const ClientTraits &client, const QString &grantUid)
{
    const std::string sid = newSid();
    return make(userId, sid, 1, client, grantUid).map([&](const StoredSession &made) {
        return IssuedToken{m_tokens.write(sid, 1), (made.state.rotatedAt + m_lifetimes.rotation.count()) / 1'000};
    });
}

Result<BearerToken> SessionsService::beginBearer(UserId userId, const ClientTraits &client, const QString &grantUid)
{
    const std::string sid = newSid();
    return make(userId, sid, 0, client, grantUid).map([&](const StoredSession &made) {
        return BearerToken{m_tokens.writeBearer(sid), made.state.createdAt + m_lifetimes.absolute.count()};
    });
}

Result<qint64> SessionsService::countOfLastQuarterHour()
{
    return m_store.countSeenWithin(std::chrono::minutes(15)).map([this](qint64 count) {
        m_counters.active = count;
        return count;
    });
}

SessionCheck SessionsService::check(std::string_view token, OrgId wantedOrg, const ClientTraits &client)
{
    const auto presented = m_tokens.read(token);
    if (!presented)
        return refuseSession(u"Unauthorized"_s, u"session.invalid"_s);
    return look(*presented, wantedOrg, client);
}

std::optional<SessionCheck> SessionsService::checkBearer(std::string_view token, OrgId wantedOrg, const ClientTraits &client)
{
    const auto presented = m_tokens.readBearer(token);
    return presented ? std::optional(look(*presented, wantedOrg, client)) : std::nullopt;
}

SessionCheck SessionsService::look(const SessionToken &presented, OrgId wantedOrg, const ClientTraits &client)
{
    const QString sidHash = SessionTokens::hashOf(presented.sid);
    const auto found = m_store.find(sidHash, wantedOrg);
    if (!found)
        return recall(found.error(), presented, sidHash, wantedOrg);
    if (!*found) {
        // It may be newer than the copy, so the cookie stays.
        SessionCheck unknown = m_isOnCopy ? failed(toError(SqlFailure::NotInCopy)) : refuseSession(u"Unauthorized"_s, u"session.invalid"_s);
        unknown.mayArrive = presented.sid.starts_with(SessionToken::outageMark);
        return unknown;
    }
    SessionCheck check = judged(presented, **found, client);
    if (!check.refusal)
        m_checked.put(sidHash, wantedOrg, {check.id, presented.n, check.identity});
    return check;
}

SessionCheck SessionsService::recall(const Error &error, const SessionToken &presented, const QString &sidHash, OrgId wantedOrg)
{
    ++m_counters.unavailable;
    SessionCheck check = failed(error);
    if (error.code != ErrorCode::Unavailable)
        return check;
    if (auto known = m_checked.find(sidHash, wantedOrg, presented.n)) {
        check.isRemembered = true;
        check.id = known->id;
        check.identity = std::move(known->identity);
    }
    return check;
}

SessionCheck SessionsService::replayed(const StoredSession &session, const ClientTraits &client)
{
    const auto ended = m_store.revokeReplayed(session.id, session.identity, client.address, client.userAgent);
    if (!ended)
        return failed(ended.error());
    ++m_counters.replays;
    qCWarning(lcSessions) << "session revoked, because a token from two rotations ago was reused"
                          << "session" << session.id.value << "user" << session.identity.userId.value << "address" << client.address;
    return revoked();
}

SessionCheck SessionsService::judged(const SessionToken &presented, const StoredSession &session, const ClientTraits &client)
{
    const SessionVerdict verdict = judge(presented.n, session.state, m_lifetimes);
    switch (verdict) {
    case SessionVerdict::Revoked: return revoked();
    case SessionVerdict::Expired: return refuseSession(u"Unauthorized"_s, u"session.expired"_s);
    case SessionVerdict::Stale: {
        ++m_counters.stale;
        SessionCheck check = refuseSession(u"Unauthorized"_s, u"session.token.stale"_s, false);
        check.isStale = true;
        return check;
    }
    case SessionVerdict::Replayed: return replayed(session, client);
    case SessionVerdict::Served:
    case SessionVerdict::ServedSeen:
    case SessionVerdict::ServedRotate:
    case SessionVerdict::ServedRenew:
    case SessionVerdict::ServedAhead: break;
    }
    return m_isOnCopy ? servedTo(session) : serve(presented.n, verdict, presented.sid, session, client);
}

SessionCheck SessionsService::serve(qint64 k, SessionVerdict verdict, const std::string &sid, const StoredSession &session,
                                    const ClientTraits &client)
{
    if (session.state.n == 0)
        return serveBearer(verdict, session, client);
    SessionCheck check = servedTo(session);
    qint64 current = session.state.n, rotatedAt = session.state.rotatedAt;
    const auto advance = [&]() -> Result<void> {
        if (verdict == SessionVerdict::ServedRotate) {
            current = TRY(rotated(session, client));
            rotatedAt = session.state.now;
            return {};
        }
        current = k;
        if (verdict == SessionVerdict::ServedSeen)
            return m_store.markSeen(session.id, k);
        ++m_counters.ahead;
        return m_store.moveAhead(session.id, k);
    };
    const bool writes =
        verdict == SessionVerdict::ServedSeen || verdict == SessionVerdict::ServedAhead || verdict == SessionVerdict::ServedRotate;
    const auto advanced = writes ? m_store.unlessLocked(advance) : Result<void>();
    if (!advanced) // reading goes on with the token that is there
        return isUnwritable(advanced.error()) ? check : failed(advanced.error());
    if (current == 0)
        return revoked(); // meanwhile
    if (current > k)
        check.token = IssuedToken{m_tokens.write(sid, current), (rotatedAt + m_lifetimes.rotation.count()) / 1'000};
    return check;
}

/// No token follows: that the session is in use is noted as often as others rotate.
SessionCheck SessionsService::serveBearer(SessionVerdict verdict, const StoredSession &session, const ClientTraits &client)
{
    if (verdict == SessionVerdict::Served)
        return servedTo(session);
    bool lives = true;
    const auto renewed = m_store.unlessLocked(
        [&] { return m_store.renew(session.id, client.address, client.userAgent).map([&](bool isAlive) { lives = isAlive; }); });
    if (!renewed && !isUnwritable(renewed.error()))
        return failed(renewed.error());
    return lives ? servedTo(session) : revoked();
}

Result<qint64> SessionsService::rotated(const StoredSession &session, const ClientTraits &client)
{
    const qint64 k = session.state.n;
    const auto won = m_store.rotate(session.id, k, client.address, client.userAgent);
    if (!won)
        return tl::unexpected(won.error());
    ++(*won ? m_counters.rotations : m_counters.rotationRaces);
    if (*won)
        return failPoint(FailPoint::SessionRotated).map([k] { return k + 1; });
    return m_store.numberOf(session.id); // another request or node was first: its token is as good
}

Result<void> SessionsService::signOut(std::string_view token)
{
    const auto presented = m_tokens.read(token);
    if (!presented)
        return {};
    const auto found = m_store.find(SessionTokens::hashOf(presented->sid), OrgId{});
    if (!found)
        return tl::unexpected(found.error());
    if (!*found)
        return {};
    return m_store.revoke((*found)->id, u"sign-out"_s).map([](bool) {});
}

Result<void> SessionsService::revoke(UserId userId, SessionId id)
{
    return m_store.revokeOf(userId, id, u"revoked"_s).and_then([](bool ended) -> Result<void> {
        if (!ended)
            return fail(ErrorCode::NotFound, userText("auth.tokenNotFound", u"User auth token not found"_s));
        return {};
    });
}

Result<void> SessionsService::revokeAll(UserId userId, const QString &why)
{
    return m_store.revokeAllOf(userId, why).map([](qint64) {});
}

} // namespace mdash
