#pragma once

#include "api/alertnotifications.h"
#include "platform/storage/database.h"

namespace mdash {

/// What users can do with notifications in state dead or unknown. @p who is a login. Refusals are Conflict errors that say why.
class FailedMessages
{
public:
    explicit FailedMessages(Database &database) : m_database(database) {}

    /// Why @p message must not be sent now; empty if it may.
    [[nodiscard]] Result<QString> retryRefusal(OrgId orgId, const NotificationEntry &message);
    /// Queues it again with the same key and body. Of concurrent calls, one succeeds.
    Result<void> retry(OrgId orgId, const NotificationEntry &message, const QString &who);
    /// For one in state unknown.
    Result<void> markDelivered(OrgId orgId, const NotificationEntry &message, const QString &who);
    /// Returns how many of @p nkeys had failed and were not dismissed yet.
    Result<qint64> dismiss(OrgId orgId, const QStringList &nkeys, const QString &who);

private:
    [[nodiscard]] Result<QString> changeOfAlerts(const NotificationEntry &message);
    Result<void> recordAction(const QString &nkey, const QString &detail);

    Database &m_database;
};

} // namespace mdash
