#pragma once

#include "features/alerting/legacy/panelalertrules.h"
#include "features/alerting/routing/notificationsservice.h"

namespace mdash {

/// A channel as people send it.
struct ChannelDraft
{
    QString name;
    bool isDefault = false;
    Millis reminder{0};
    IntegrationDraft integration;
};

/// Notification channels: integrations of contact points, whose changes the alerts of panels follow at once. One per worker.
class AlertChannelsService
{
public:
    AlertChannelsService(AlertChannelsStore &store, NotificationsService &notifications, PanelAlertRules &rules)
        : m_store(store), m_notifications(notifications), m_rules(rules)
    {}

    [[nodiscard]] Result<std::vector<AlertChannel>> list(OrgId orgId);
    /// By either. Fails with NotFound.
    [[nodiscard]] Result<AlertChannel> find(OrgId orgId, const QString &uid, qint64 id = 0);
    /// @p former is null for a new one. Fails with Conflict if the name or the uid is another's.
    Result<AlertChannel> save(const Principal &caller, ChannelDraft draft, const AlertChannel *former);
    /// Fails with Conflict if a policy uses it, or a rule that is no panel's alert.
    Result<void> remove(const Principal &caller, const AlertChannel &channel);

private:
    Result<void> note(const Principal &caller, const AlertChannel &channel, const NotificationDocument &document);

    AlertChannelsStore &m_store;
    NotificationsService &m_notifications;
    PanelAlertRules &m_rules;
};

} // namespace mdash
