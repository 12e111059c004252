#pragma once

#include "features/alerting/legacy/panelalertrules.h"
#include "features/alerting/routing/notificationsservice.h"

namespace mdash {

/// A channel as a client sends it.
struct ChannelDraft
{
    QString name;
    bool isDefault = false;
    Millis reminder{0};
    IntegrationDraft integration;
};

/// Legacy notification channels, stored as integrations of contact points. Changes apply to panel alerts immediately. One per worker.
class AlertChannelsService
{
public:
    AlertChannelsService(AlertChannelsStore &store, NotificationsService &notifications, PanelAlertRules &rules)
        : m_store(store), m_notifications(notifications), m_rules(rules)
    {}

    [[nodiscard]] Result<std::vector<AlertChannel>> list(OrgId orgId);
    /// Finds a channel by UID or by id. Fails with NotFound.
    [[nodiscard]] Result<AlertChannel> find(OrgId orgId, const QString &uid, qint64 id = 0);
    /// @p previous is null for a new channel. Fails with Conflict if another channel has the name or the UID.
    Result<AlertChannel> save(const Principal &caller, ChannelDraft draft, const AlertChannel *previous);
    /// Fails with Conflict if the channel is used by a policy or by a rule that is not a panel alert.
    Result<void> remove(const Principal &caller, const AlertChannel &channel);

private:
    Result<void> record(const Principal &caller, const AlertChannel &channel, const NotificationDocument &document);

    AlertChannelsStore &m_store;
    NotificationsService &m_notifications;
    PanelAlertRules &m_rules;
};

} // namespace mdash
