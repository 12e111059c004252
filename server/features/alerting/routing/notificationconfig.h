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

/// How an integration came to be. Some defaults depend on it, so that an upgrade does not change stored ones.
enum class IntegrationOrigin { Release2, Created, Imported };

/// One entry of a contact point: a webhook, a list of mail addresses.
struct Integration
{
    QString uid; // stored, never its place in the list; ≤ 40 characters
    std::string type; // "webhook", "email", …
    std::string settings = "{}"; // JSON, without secrets
    std::map<std::string, Secret> secrets; // opened, by name of the setting
    bool tellsResolved = true;
    bool repeatsWhenUnsure = true; // delivery "at least once"; false: "at most once"
    QString provenance;
    bool isWithheld = false; // on trial: its messages are decided and not sent
    std::optional<Millis> fallbackAfter; // when another one is told in its place, if it has not accepted a message
    QString fallbackTo; // that contact point; empty: the next integration of its own
    IntegrationOrigin origin = IntegrationOrigin::Release2;
};

struct ContactPoint
{
    QString name;
    std::vector<Integration> integrations;
};

/// A node of the policy tree. What it does not say, it has from its parent: whoever makes the tree fills that in. `routes` are tried in
/// order.
struct NotificationRoute
{
    std::string uid; // 16 hex digits: hash of the parent's uid, the matchers and the number among equal siblings
    QString receiver; // name of a contact point
    std::vector<std::string> groupBy; // {"..."} means all labels
    std::vector<LabelMatcher> matchers;
    bool continues = false;
    Millis groupWait{30'000}, groupInterval{300'000}, repeatInterval{14'400'000};
    std::vector<std::string> muteTimings, activeTimings; // names
    std::vector<NotificationRoute> routes;
    std::string own; // of a route that stands in no tree: the policy that it was made of, as JSON
};

/// Gives each route below and including @p root its uid. Times, receivers and the order of unequal siblings do not matter to it.
void nameRoutes(NotificationRoute &root);

/// While an instance fires that has `source`, those that have `target` and the same labels `equal` are told to nobody.
struct InhibitRule
{
    std::vector<LabelMatcher> source, target;
    std::vector<std::string> equal;
};

/// Contact points and policies of an organisation at one version. Immutable once made, shared between threads.
struct NotificationConfig
{
    OrgId orgId;
    qint64 version = 0; // 0: nobody has saved one, the default holds
    std::vector<ContactPoint> contactPoints;
    NotificationRoute root;
    std::map<std::string, std::vector<TimeInterval>> timings; // by the names that routes use
    std::map<std::string, Error> unreadableTimings; // by name; their readable intervals are in `timings`
    std::vector<InhibitRule> inhibitRules;
    std::vector<std::pair<QString, std::string>> templates; // name and text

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

/// The integration with that uid and its contact point; nulls if there is none.
[[nodiscard]] std::pair<const ContactPoint *, const Integration *> findIntegration(const NotificationConfig &config, const QString &uid);

/// An integration that a route tells, or would in another's place.
struct Recipient
{
    const ContactPoint &point;
    const Integration &integration;
    std::optional<std::size_t> standsBy; // for the one at this place of the list, which is before its own
};

/// The integrations of a contact point and their fallbacks, each once.
[[nodiscard]] std::vector<Recipient> recipientsOf(const NotificationConfig &config, const QString &receiver);

/// The group that an instance is told in.
struct AlertGroupKey
{
    std::string groupId; // 32 hex digits: hash of organisation, route and labels, equal on each node
    const NotificationRoute *route = nullptr; // of the configuration it was made with, or `own`
    Labels labels;
    std::shared_ptr<const NotificationRoute> own;
};

[[nodiscard]] AlertGroupKey groupOf(OrgId orgId, const NotificationRoute &route, const Labels &labels, std::string_view ruleUid = {});

/// Every group that an instance with @p labels belongs to; at least one. Where a route's matchers fail, the instance goes both to
/// that route and to where it would go otherwise. @p ruleUid is the value of ruleUidLabel.
[[nodiscard]] std::vector<AlertGroupKey> groupsOf(const NotificationConfig &config, const Labels &labels, std::string_view ruleUid = {});

} // namespace mdash
