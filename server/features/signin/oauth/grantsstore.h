#pragma once

#include "features/signin/oauth/oauthtokens.h"
#include "platform/crypto/secretbox.h"
#include "platform/storage/database.h"

namespace mdash {

/// The tokens of one OAuth sign-in, which its sessions share. Times are by the database's clock.
struct OAuthGrant
{
    QString uid, provider;
    SessionId session; // through which it was read
    UserId userId;
    OAuthTokens tokens;
    qint64 claim = 0; // incremented by each claim and each refresh
    std::optional<TimePoint> expiresAt, refreshAt, failingSince;
    std::optional<TimePoint> waitFrom; // when requests start to wait for the refresh that is under way
    TimePoint now;

    [[nodiscard]] bool isDue() const { return refreshAt && *refreshAt <= now; }
    [[nodiscard]] bool hasExpired() const { return expiresAt && *expiresAt <= now; }
    [[nodiscard]] bool hasFailedFor(Millis span) const { return refreshAt && failingSince && now - *failingSince >= span; }
};

/// Accesses the table oauth_grant, and keeps the sessions of a grant in step with it.
class GrantsStore
{
public:
    GrantsStore(Database &database, SecretBox &secrets, QString nodeName)
        : m_database(database), m_secrets(secrets), m_nodeName(std::move(nodeName))
    {}

    [[nodiscard]] Database &database() const { return m_database; }

    /// What a logout token can name.
    struct Origin
    {
        QString provider, subject, sid;
    };
    /// Returns the uid.
    Result<QString> insert(const Origin &origin, const OAuthTokens &tokens, bool refreshes);
    [[nodiscard]] Result<std::optional<OAuthGrant>> ofSession(SessionId id);
    /// True if the session exists and never had a grant.
    [[nodiscard]] Result<bool> isWithoutOAuth(SessionId id);
    /// True if its sessions have ended, or its subject has signed in again, since @p grant was read.
    [[nodiscard]] Result<bool> isOutdated(const OAuthGrant &grant);
    /// True if the grant exists and its last refresh did not fail.
    [[nodiscard]] Result<bool> isWorking(const QString &uid);

    /// Increments `claim` and postpones the next attempt by @p delay, or for ever. Returns false if `claim` has changed since @p grant was
    /// read. From @p waitFrom, requests look at the grant despite the delay.
    Result<bool> postpone(OAuthGrant &grant, std::optional<Millis> delay, std::optional<TimePoint> waitFrom = std::nullopt);
    /// Clears `waitFrom`, unless a later claim has changed it.
    Result<void> endWait(const OAuthGrant &grant);
    /// Succeeds even if the claim has expired, because the previous refresh token may no longer work.
    /// Keeps the ID token of @p grant if @p tokens has none.
    Result<void> storeRefreshed(const OAuthGrant &grant, OAuthTokens tokens);
    /// Deletes the grant and ends its sessions, unless `claim` has changed. The audit log gets @p reason.
    Result<void> end(const OAuthGrant &grant, const QString &reason);
    /// The same, whatever `claim` is.
    Result<void> end(const QString &uid, const QString &reason);
    /// The same for all grants of @p origin, of which the subject or the sid may be empty.
    Result<void> endAll(Transaction &transaction, const Origin &origin);

    /// Deletes the grant unless another session still uses it.
    Result<void> removeIfUnused(const QString &uid);
    static Result<qint64> removeUnused(Database &database, qint64 limit);

private:
    Result<QByteArray> encrypt(const QString &uid, const OAuthTokens &tokens);
    Result<void> copyRefreshTime(const QString &uid);
    Result<void> endWhere(Transaction &transaction, const QString &condition, const SqlValues &values, const QString &reason);
    Result<void> auditEnd(const QString &uid, const QString &reason);

    Database &m_database;
    SecretBox &m_secrets;
    const QString m_nodeName;
};

} // namespace mdash
