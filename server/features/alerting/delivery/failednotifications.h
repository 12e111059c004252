#pragma once

#include "api/alerting/alertnotifications.h"
#include "platform/storage/database.h"

namespace mdash {

/// User actions on notifications in state dead or unknown. @p who is a login. A rejected action fails with a Conflict error that gives the
/// reason.
class FailedNotifications
{
public:
    explicit FailedNotifications(Database &database) : m_database(database) {}

    /// The reason why @p message must not be retried now, or empty if it may.
    [[nodiscard]] Result<UserText> retryRejection(OrgId orgId, const NotificationEntry &message);
    /// Requeues the notification with the same key and body. Only one of several concurrent calls succeeds.
    Result<void> retry(OrgId orgId, const NotificationEntry &message, const QString &who);
    /// For a notification in state unknown.
    Result<void> markDelivered(OrgId orgId, const NotificationEntry &message, const QString &who);
    /// Returns how many of @p idempotencyKeys had failed and were not dismissed yet.
    Result<qint64> dismiss(OrgId orgId, const QStringList &idempotencyKeys, const QString &who);

private:
    [[nodiscard]] Result<UserText> changeOfAlerts(const NotificationEntry &message);
    Result<void> recordAction(const QString &idempotencyKey, const QString &detail);

    Database &m_database;
};

} // namespace mdash
