#pragma once

#include "features/alerting/routing/notificationconfig.h"

#include <QByteArray>

#include <optional>

namespace mdash {

/// A node of the policy tree as people wrote it: what is empty it has from its parent.
struct NotificationPolicy
{
    QString receiver;
    std::vector<std::string> groupBy;
    std::vector<LabelMatcher> matchers;
    bool continues = false;
    std::optional<Millis> groupWait, groupInterval, repeatInterval;
    std::vector<std::string> muteTimings, activeTimings;
    std::vector<NotificationPolicy> routes;
};

/// An integration as it is stored.
struct StoredIntegration
{
    QString uid;
    std::string type;
    std::string settings = "{}"; // JSON, without secrets
    std::map<std::string, QByteArray> secrets; // sealed, by name of the setting
    bool tellsResolved = true;
    QString provenance;
    bool isWithheld = false; // on trial: its messages are decided and not sent
    IntegrationOrigin origin = IntegrationOrigin::Release2;

    friend bool operator==(const StoredIntegration &, const StoredIntegration &) = default;
};

struct StoredContactPoint
{
    QString name;
    std::vector<StoredIntegration> integrations;
};

struct MuteTiming
{
    QString name;
    std::string intervals = "[]"; // JSON of time_intervals
    QString provenance;

    friend bool operator==(const MuteTiming &, const MuteTiming &) = default;
};

struct MessageTemplate
{
    QString name;
    std::string text;
    QString provenance;
};

/// All that people define about notifications in an organisation. Plain value.
struct NotificationDocument
{
    qint64 version = 0; // 0: nobody has saved one
    std::vector<StoredContactPoint> contactPoints;
    NotificationPolicy policies;
    QString policiesProvenance;
    std::vector<MuteTiming> muteTimings;
    std::vector<MessageTemplate> templates;
    std::string otherSettings = "{}"; // members of an Alertmanager configuration that are kept and given back but have no effect yet

    [[nodiscard]] StoredContactPoint *contactPoint(const QString &name);
    /// The contact point and its integration of that uid; nulls if there is none.
    [[nodiscard]] std::pair<StoredContactPoint *, StoredIntegration *> integration(const QString &uid);
};

/// What holds where nobody has saved anything: one contact point by e-mail, equal on each node.
[[nodiscard]] NotificationDocument defaultNotifications();
extern const QString defaultContactPoint; // "grafana-default-email"

/// The text of alert_config.config, and the reverse. Fails with Internal if the text is damaged.
[[nodiscard]] std::string notificationsText(const NotificationDocument &document);
[[nodiscard]] Result<NotificationDocument> readNotifications(std::string_view text, qint64 version);
/// What can be read of a damaged @p text, with the default in place of the rest.
[[nodiscard]] NotificationDocument salvagedNotifications(std::string_view text, qint64 version);
/// Fails with InvalidInput if @p text is nested so deeply that its exports could not be read again.
[[nodiscard]] Result<void> checkNotificationsDepth(std::string_view text);

} // namespace mdash
