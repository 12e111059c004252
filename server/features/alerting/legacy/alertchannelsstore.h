#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/database.h"

namespace mdash {

/// An integration of a contact point, viewed as a legacy notification channel.
struct AlertChannel
{
    qint64 id = 0;
    bool isDefault = false; // notified of every panel alert
    Millis reminder{0}; // 0: none
    TimePoint createdAt{}, updatedAt{};
    QString name{}; // of the contact point
    StoredIntegration integration{};
};

/// Rows of alert_channel.
class AlertChannelsStore
{
public:
    explicit AlertChannelsStore(Database &database) : m_database(database) {}

    /// All integrations of @p document except the built-in one, by id. One that was not created as a channel has a large id derived from
    /// its UID.
    [[nodiscard]] Result<std::vector<AlertChannel>> of(OrgId orgId, const NotificationDocument &document);
    /// A channel without an id gets the next one. Call in the transaction that changes the configuration.
    Result<void> put(OrgId orgId, const AlertChannel &channel);

private:
    Database &m_database;
};

} // namespace mdash
