#pragma once

#include "base/clock.h"
#include "base/id.h"
#include "base/secret.h"
#include "features/alerting/routing/labelmatcher.h"
#include "features/alerting/routing/timeinterval.h"
#include "frames/frame.h"

#include <QString>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace mdash {

/// One entry of a contact point, such as a webhook or a list of e-mail addresses.
struct Integration
{
    QString uid; // stored, not derived from its position; at most 40 characters
    std::string type; // "webhook", "email", …
    std::string settings = "{}"; // JSON, without secrets
    std::map<std::string, Secret> secrets; // decrypted, by setting name
    bool sendResolved = true;
    bool isAtLeastOnce = true; // false: at-most-once delivery
    QString provenance;
    bool isShadowed = false; // shadow mode: notifications are created but not sent
    std::optional<Millis> fallbackAfter; // how long a notification may stay undelivered before the fallback is notified
    QString fallbackTo; // the fallback contact point; empty: the next integration of this contact point
};

struct ContactPoint
{
    QString name;
    std::vector<Integration> integrations;
};

/// A node of the policy tree. The code that builds the tree fills in the settings inherited from the parent. `routes` are matched in order.
struct NotificationRoute
{
    std::string uid; // 16 hex digits: hash of the parent's UID, the matchers and the index among equal siblings
    QString receiver; // name of a contact point
    std::vector<std::string> groupBy; // {"..."} means all labels
    std::vector<LabelMatcher> matchers;
    bool continues = false;
    Millis groupWait{30'000}, groupInterval{300'000}, repeatInterval{14'400'000};
    std::vector<std::string> muteTimings, activeTimings; // names
    std::vector<NotificationRoute> routes;
    std::string own; // for a route outside the tree: the policy that it was built from, as JSON
};

/// Assigns UIDs to @p root and all routes below it. A UID does not depend on timings, receivers or the order of unequal siblings.
void nameRoutes(NotificationRoute &root);

/// While an instance that matches `source` fires, instances that match `target` and have the same `equal` labels are not notified.
struct InhibitRule
{
    std::vector<LabelMatcher> source, target;
    std::vector<std::string> equal;
};

/// Contact points and policies of an organisation at one version. Immutable and shared between threads.
struct NotificationConfig
{
    OrgId orgId;
    qint64 version = 0; // 0: never saved, so the default applies
    std::vector<ContactPoint> contactPoints;
    NotificationRoute root;
    std::map<std::string, std::vector<TimeInterval>> muteTimings; // by the names that routes use
    std::map<std::string, Error> unreadableMuteTimings; // by name; their readable intervals are in `muteTimings`
    std::vector<InhibitRule> inhibitRules;
    std::vector<std::pair<QString, std::string>> templates; // name and text
    bool isShadowed = false; // the whole organisation, and so each integration

    [[nodiscard]] const ContactPoint *find(const QString &name) const
    {
        for (const ContactPoint &point : contactPoints) {
            if (point.name == name)
                return &point;
        }
        return nullptr;
    }
};
using NotificationConfigPtr = std::shared_ptr<const NotificationConfig>;

/// The integration with that UID and its contact point, or nulls if there is none.
[[nodiscard]] std::pair<const ContactPoint *, const Integration *> findIntegration(const NotificationConfig &config, const QString &uid);

/// An integration that a route notifies, directly or as a fallback.
struct Recipient
{
    const ContactPoint &point;
    const Integration &integration;
    std::vector<std::size_t> backsUp; // the indexes of the integrations that this one is the fallback for; always earlier in the list
};

/// The integrations of a contact point and their fallbacks, each once.
[[nodiscard]] std::vector<Recipient> recipientsOf(const NotificationConfig &config, const QString &receiver);

/// The group in which an instance is notified.
struct AlertGroupKey
{
    std::string groupId; // 32 hex digits: hash of organisation, route and labels; the same on every node
    const NotificationRoute *route = nullptr; // points into the configuration used, or to `own`
    Labels labels;
    std::shared_ptr<const NotificationRoute> own;
};

[[nodiscard]] AlertGroupKey groupOf(OrgId orgId, const NotificationRoute &route, const Labels &labels, std::string_view ruleUid = {});

/// Every group that an instance with @p labels belongs to; at least one. If a route's matchers cannot be evaluated, the instance goes both
/// to that route and to where it would go otherwise. @p ruleUid is the value of ruleUidLabel.
[[nodiscard]] std::vector<AlertGroupKey> groupsOf(const NotificationConfig &config, const Labels &labels, std::string_view ruleUid = {});

} // namespace mdash
