#pragma once

#include "features/identity/sessions/checkedsessions.h"
#include "features/identity/sessions/sessioncounters.h"
#include "features/identity/sessions/sessionsstore.h"
#include "features/identity/sessions/sessiontoken.h"

namespace mdash {

/// Where a request comes from, as the session row keeps it.
struct ClientTraits
{
    QString address;
    QString userAgent;
    bool isFromStrangeProxy = false; // as in Request
};

/// A token to put into the cookie, and when it is replaced.
struct IssuedToken
{
    std::string token;
    qint64 nextRotation = 0; // unix seconds
};

/// A token that a program sends by header as long as its session lives.
struct BearerToken
{
    std::string token;
    qint64 expiresAt = 0; // ms; earlier if it is not used for long
};

/// What a presented token leads to.
struct SessionCheck
{
    SessionId id;
    Identity identity;                // of a served request
    qint64 now = 0;                   // of the database, ms
    std::optional<IssuedToken> token; // set only with a number greater than the presented one
    std::optional<Error> refusal;     // Unauthenticated, or Unavailable when the database failed
    bool clearsCookie = false;
    bool isStale = false; // repeat the request with the jar's present value
    bool isReadOnly = false; // as in Principal
    QString writeReason;
    bool isRemembered = false; // refused since the database does not answer, but this node had just checked the session
    bool isRefreshDue = false; // for its OAuth tokens
    bool mayArrive = false; // refused as unknown, but it began in outage mode, so a journal may still bring it
};

/// Sign-in sessions by counter tokens. One per worker; key, memory and counters are the node's.
class SessionsService
{
public:
    SessionsService(SessionsStore &store, const SessionTokens &tokens, const SessionLifetimes &lifetimes, CheckedSessions &checked,
                    SessionCounters &counters, bool isOnCopy = false)
        : m_store(store), m_tokens(tokens), m_lifetimes(lifetimes), m_checked(checked), m_counters(counters), m_isOnCopy(isOnCopy)
    {
    }

    /// Always a new session; nothing that was presented before is adopted.
    Result<IssuedToken> begin(UserId userId, const ClientTraits &client, const QString &grantUid = {});
    /// The same for a program that keeps no cookies.
    Result<BearerToken> beginBearer(UserId userId, const ClientTraits &client, const QString &grantUid = {});
    /// Sessions of the whole cluster that were used in the last 15 minutes; noted among the counters.
    [[nodiscard]] Result<qint64> countOfLastQuarterHour();
    /// One statement for a token that is young and seen; a write for one that is new or old.
    [[nodiscard]] SessionCheck check(std::string_view token, OrgId wantedOrg, const ClientTraits &client);
    /// The same for a token that came by header; nothing if it is of no session.
    [[nodiscard]] std::optional<SessionCheck> checkBearer(std::string_view token, OrgId wantedOrg, const ClientTraits &client);
    /// Ends the session of @p token, if it is one.
    Result<void> signOut(std::string_view token);

    [[nodiscard]] Result<std::vector<SessionEntry>> listOf(UserId userId) { return m_store.listOf(userId, m_lifetimes); }
    [[nodiscard]] Result<std::vector<SessionCount>> countByUser() { return m_store.countByUser(m_lifetimes); }
    [[nodiscard]] Result<ListPage<OwnedSession>> list(UserId owner, qint64 offset, qint64 limit)
    {
        return m_store.list(owner, m_lifetimes, offset, limit);
    }
    /// Fails with NotFound "User auth token not found".
    Result<void> revoke(UserId userId, SessionId id);
    Result<void> revokeAll(UserId userId, const QString &why);

private:
    [[nodiscard]] std::string newSid() const;
    Result<StoredSession> make(UserId userId, const std::string &sid, qint64 n, const ClientTraits &client, const QString &grantUid);
    SessionCheck look(const SessionToken &presented, OrgId wantedOrg, const ClientTraits &client);
    SessionCheck judged(const SessionToken &presented, const StoredSession &session, const ClientTraits &client);
    SessionCheck recall(const Error &error, const SessionToken &presented, const QString &sidHash, OrgId wantedOrg);
    SessionCheck replayed(const StoredSession &session, const ClientTraits &client);
    SessionCheck serve(qint64 k, SessionVerdict verdict, const std::string &sid, const StoredSession &session, const ClientTraits &client);
    SessionCheck serveBearer(SessionVerdict verdict, const StoredSession &session, const ClientTraits &client);
    Result<qint64> rotated(const StoredSession &session, const ClientTraits &client);

    SessionsStore &m_store;
    const SessionTokens &m_tokens;
    SessionLifetimes m_lifetimes;
    CheckedSessions &m_checked;
    SessionCounters &m_counters;
    const bool m_isOnCopy;
};

} // namespace mdash
