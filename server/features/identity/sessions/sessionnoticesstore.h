#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// That a session was ended since an old token of it was used, which its user is to be told.
struct SessionNotice
{
    qint64 id = 0;
    qint64 endedAt = 0;          // ms
    QString clientIp, userAgent; // of who used the token
    QString name, email;         // of the user; empty if he is gone
    UserId userId;
    OrgId orgId; // where he last worked
};

/// Rows of session_notice: news that wait for the mail server.
class SessionNoticesStore
{
public:
    explicit SessionNoticesStore(Database &database) : m_database(database) {}

    /// Within the transaction that ends the session; the job that sends them is due then.
    Result<void> insert(UserId userId, const QString &clientIp, const QString &userAgent);
    /// Oldest first.
    [[nodiscard]] Result<std::vector<SessionNotice>> list(qint64 most);
    Result<void> remove(qint64 id);
    /// What is so old that it is no news any more.
    Result<void> removeOlderThan(std::chrono::milliseconds age);

    /// Name of the job that sends them.
    [[nodiscard]] static QString job();

private:
    Database &m_database;
};

} // namespace mdash
