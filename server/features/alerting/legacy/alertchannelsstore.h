#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/database.h"

namespace mdash {

/// An integration of a contact point, as legacy alerting sees it.
struct AlertChannel
{
    qint64 id = 0;
    bool isDefault = false; // is told of every panel's alert
    Millis reminder{0}; // 0: none
    qint64 createdAt = 0, updatedAt = 0;
    QString name{}; // of the contact point
    StoredIntegration integration{};
};

/// Rows of alert_channel.
class AlertChannelsStore
{
public:
    explicit AlertChannelsStore(Database &database) : m_database(database) {}

    /// Each integration of @p document but the built-in one, by id. One that was not made as a channel has a large id that its uid gives.
    [[nodiscard]] Result<std::vector<AlertChannel>> of(OrgId orgId, const NotificationDocument &document);
    /// A channel without id gets the next one. Call in the transaction that changes the configuration.
    Result<void> put(OrgId orgId, const AlertChannel &channel);

private:
    Database &m_database;
};

} // namespace mdash
