#pragma once

#include "features/alerting/routing/notificationconfig.h"

#include <QByteArray>

#include <optional>

#include <set>

namespace mdash {

/// A node of the policy tree as users wrote it. Empty fields are inherited from the parent.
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
    std::map<std::string, QByteArray> secrets; // encrypted, by setting name
    bool sendResolved = true;
    QString provenance;
    bool isShadowed = false; // shadow mode: notifications are created but not sent
    std::set<std::string> lostSecrets{}; // they were redacted where it came from
    /// The encrypted `settings`, which then hold only their harmless parts. Empty once NotificationConfigStore has decrypted them.
    QByteArray sealedSettings{};

    friend bool operator==(const StoredIntegration &, const StoredIntegration &) = default;
};

struct StoredContactPoint
{
    QString name;
    std::vector<StoredIntegration> integrations;
    bool isEmptied = false; // if it has no integrations: because those of its file could not be read
};

struct MuteTiming
{
    QString name;
    std::string intervals = "[]"; // JSON of time_intervals
    QString provenance;
    QString renamedFrom{}; // in a change that renames it; not stored

    friend bool operator==(const MuteTiming &, const MuteTiming &) = default;
};

struct NotificationTemplate
{
    QString name;
    std::string text;
    QString provenance;
};

/// The whole notification configuration of an organisation, as users define it. A plain value.
struct NotificationDocument
{
    qint64 version = 0; // 0: never saved
    std::vector<StoredContactPoint> contactPoints;
    NotificationPolicy policies; // includes the named trees: see policytrees.h
    QString policiesProvenance; // of the default tree
    std::map<QString, QString> treeProvenances; // by name
    std::vector<MuteTiming> muteTimings;
    std::vector<NotificationTemplate> templates;
    std::string otherSettings = "{}"; // fields of an Alertmanager configuration that are stored and returned but have no effect yet
    bool isShadowed = false; // a copy of AlertOrigins::withholdsAll(), which NotificationConfigStore keeps

    [[nodiscard]] StoredContactPoint *contactPoint(const QString &name);
    /// The integration with that UID and its contact point, or nulls if there is none.
    [[nodiscard]] std::pair<StoredContactPoint *, StoredIntegration *> integration(const QString &uid);
};

/// The configuration that applies until one is saved: a single e-mail contact point. The same on every node.
[[nodiscard]] NotificationDocument defaultNotifications();
/// Whether it has the example address of the default configuration.
[[nodiscard]] bool isPlaceholder(const StoredIntegration &integration);
/// Its settings with `incidentKey: alertmanager` put first, if the type has that option and it is not set.
[[nodiscard]] std::string withAlertmanagerIncidentKey(const StoredIntegration &integration);
extern const QString defaultContactPoint; // "grafana-default-email"
/// "empty". Unless a user has created it, it has no integrations, and is stored only while a policy uses it.
extern const QString emptyContactPoint;

/// Converts to and from the text of alert_config.config. Reading fails with Internal if the text is corrupt.
[[nodiscard]] std::string notificationsText(const NotificationDocument &document);
[[nodiscard]] Result<NotificationDocument> readNotifications(std::string_view text, qint64 version);
/// The readable parts of a corrupt @p text, with defaults for the rest.
[[nodiscard]] NotificationDocument salvagedNotifications(std::string_view text, qint64 version);
/// Fails with InvalidInput if @p text is nested so deeply that its exports could not be read again.
[[nodiscard]] Result<void> checkNotificationsDepth(std::string_view text);

} // namespace mdash
