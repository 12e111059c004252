#pragma once

#include "api/accesssummaries.h"
#include "features/identity/people/listpage.h"
#include "features/identity/sessions/identity.h"
#include "features/identity/sessions/sessionrules.h"
#include "platform/storage/database.h"

namespace mdash {

/// A session with its user and his place in the organisation, read by one statement.
struct StoredSession
{
    SessionId id;
    SessionState state;
    Identity identity;
    std::optional<qint64> writesUntil{}; // ms; only a guarded session has it
    QString writeReason{};
    bool isRefreshDue = false; // for its OAuth tokens
};

/// A session as lists show it.
struct SessionEntry
{
    SessionId id;
    QString clientIp, userAgent;
    qint64 createdAt = 0, seenAt = 0; // ms
};

struct OwnedSession
{
    SessionEntry entry;
    UserId userId;
    QString login;
    bool isBearer = false;
};

/// Rows of user_session.
class SessionsStore
{
public:
    static constexpr std::chrono::hours endedRetention{24};

    explicit SessionsStore(Database &database, bool isOnCopy = false) : m_database(database), m_isOnCopy(isOnCopy) {}

    /// @p wantedOrg is what the request asks for; 0 means the user's active organisation.
    [[nodiscard]] Result<std::optional<StoredSession>> find(const QString &sidHash, OrgId wantedOrg);

    /// Makes a session with number @p n and notes that the user was seen.
    /// @p grantUid names its OAuth tokens, if it has any. Fails with Unauthenticated if they no longer exist.
    Result<SessionId> insert(UserId userId, const QString &sidHash, const QString &clientIp, const QString &userAgent, qint64 n = 1,
                             const QString &grantUid = {});
    /// Token @p k was carried for the first time; its time until the next rotation begins, so that what was sent with the token
    /// before has come in by then. No effect if somebody noted it before.
    Result<void> markSeen(SessionId id, qint64 k);
    /// Number k becomes k + 1, if it is still k and the session lives. True if this call did it.
    Result<bool> rotate(SessionId id, qint64 k, const QString &clientIp, const QString &userAgent);
    /// Notes that a session without rotation is in use, from there. False if it has ended.
    Result<bool> renew(SessionId id, const QString &clientIp, const QString &userAgent);
    /// The number becomes k if it is lower.
    Result<void> moveAhead(SessionId id, qint64 k);
    /// 0 if the session is gone or revoked.
    [[nodiscard]] Result<qint64> numberOf(SessionId id);
    /// True if this call ended it.
    Result<bool> revoke(SessionId id, const QString &why);
    /// Ends it since an old token of it came from there; tells the administrators in the cluster's history, and notes that the
    /// user is to be told.
    Result<bool> revokeReplayed(SessionId id, const Identity &user, const QString &clientIp, const QString &userAgent);
    Result<bool> revokeOf(UserId userId, SessionId id, const QString &why);
    Result<qint64> revokeAllOf(UserId userId, const QString &why);

    /// Living sessions that were seen in the last @p span.
    [[nodiscard]] Result<qint64> countSeenWithin(std::chrono::milliseconds span);
    /// Sessions that still serve, latest first.
    [[nodiscard]] Result<std::vector<SessionEntry>> listOf(UserId userId, const SessionLifetimes &lifetimes);
    /// Those of all users, or of @p owner if that is set, in the order in which they began.
    [[nodiscard]] Result<ListPage<OwnedSession>> list(UserId owner, const SessionLifetimes &lifetimes, qint64 offset, qint64 limit);
    /// How many of those each user has who has any.
    [[nodiscard]] Result<std::vector<SessionCount>> countByUser(const SessionLifetimes &lifetimes);
    /// Deletes at most @p most sessions that ended more than @p keptFor ago. Answers how many.
    Result<qint64> removeEnded(const SessionLifetimes &lifetimes, std::chrono::milliseconds keptFor, qint64 most);
    /// For the writes that a read causes.
    Result<void> unlessLocked(const std::function<Result<void>()> &write)
    {
        return m_database.writeUnlessLocked(QStringLiteral("user_session"), write);
    }

private:
    Result<void> attachGrant(SessionId id, const QString &grantUid);
    [[nodiscard]] Result<qint64> endCodesOf(UserId userId);
    Result<bool> revoke(Transaction &transaction, SessionId id, const QString &why);

    Database &m_database;
    const bool m_isOnCopy;
};

} // namespace mdash
