#include "features/alerting/routing/policyroutes.h"

#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/states/alertinstance.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// @p policy with the settings inherited from @p parent filled in.
NotificationRoute routeOf(const NotificationPolicy &policy, const NotificationRoute &parent)
{
    NotificationRoute route;
    route.receiver = policy.receiver.isEmpty() ? parent.receiver : policy.receiver;
    route.groupBy = policy.groupBy.empty() ? parent.groupBy : policy.groupBy;
    route.matchers = policy.matchers;
    route.continues = policy.continues;
    route.groupWait = policy.groupWait.value_or(parent.groupWait);
    route.groupInterval = policy.groupInterval.value_or(parent.groupInterval);
    route.repeatInterval = policy.repeatInterval.value_or(parent.repeatInterval);
    route.muteTimings = policy.muteTimings;
    route.activeTimings = policy.activeTimings;
    for (const NotificationPolicy &child : policy.routes)
        route.routes.push_back(routeOf(child, route));
    return route;
}

NotificationRoute routeBesideTree(const NotificationConfig &config, const NotificationPolicy &policy)
{
    NotificationRoute route = routeOf(policy, config.root);
    route.groupBy = policy.groupBy;
    route.groupBy.insert(route.groupBy.end(), {"grafana_folder", "alertname"});
    if (!config.find(route.receiver)) // notifying the wrong people is better than notifying nobody
        route.receiver = config.root.receiver;
    route.own = policyText(policy);
    // Excludes the timings. Services identify an incident by its group id, which must not change when the timings are edited.
    route.uid = labelsHashOf({{"own", policyText({.receiver = policy.receiver, .groupBy = policy.groupBy})}});
    return route;
}

} // namespace

NotificationRoute routeTreeOf(const NotificationPolicy &root)
{
    NotificationRoute route = routeOf(root, {});
    nameRoutes(route);
    return route;
}

std::optional<NotificationRoute> ownRouteOf(const NotificationConfig &config, std::string_view policy)
{
    const auto read = JsonDocument::parse(policy).and_then([](const JsonDocument &document) { return readStoredPolicy(document.root()); });
    return read ? std::optional(routeBesideTree(config, *read)) : std::nullopt;
}

std::vector<AlertGroupKey> groupsOf(const NotificationConfig &config, const Labels &labels, const OwnRoutes &own, const QString &ruleUid)
{
    if (labels.contains(unreachableSourceLabel))
        return {};
    if (!own)
        return groupsOf(config, labels, ruleUidValue(ruleUid));
    std::vector<AlertGroupKey> groups;
    for (const NotificationPolicy &policy : *own) {
        const auto route = std::make_shared<const NotificationRoute>(routeBesideTree(config, policy));
        groups.emplace_back(groupOf(config.orgId, *route, labels, ruleUidValue(ruleUid))).own = route;
    }
    return groups;
}

std::string policyText(const NotificationPolicy &policy)
{
    std::string text;
    JsonWriter json(text);
    writeStoredPolicy(json, policy);
    return text;
}

std::string ownRoutesText(const OwnRoutes &routes)
{
    std::string text;
    if (!routes)
        return text;
    JsonWriter json(text);
    json.beginArray();
    for (const NotificationPolicy &policy : *routes)
        writeStoredPolicy(json, policy);
    json.endArray();
    return text;
}

OwnRoutes ownRoutesIn(std::string_view text)
{
    if (text.empty())
        return std::nullopt;
    const auto document = JsonDocument::parse(text);
    if (!document)
        return std::nullopt;
    std::vector<NotificationPolicy> routes;
    for (const JsonValue &each : document->root().elements()) {
        if (auto policy = readStoredPolicy(each))
            routes.push_back(*std::move(policy));
    }
    return routes;
}

Result<void> checkGroupIntervals(const NotificationPolicy &policy, const QString &place)
{
    if (policy.groupInterval && *policy.groupInterval < Millis(1'000)) {
        return fail(
            ErrorCode::InvalidInput,
            userText(
                "routing.groupIntervalTooShort",
                u"invalid object specification: %1group_interval is %2, which would cause a flood of notifications: expected at least 1s, typically 5m"_s,
                place, formatDuration(*policy.groupInterval)));
    }
    for (std::size_t i = 0; i < policy.routes.size(); ++i)
        TRY(checkGroupIntervals(policy.routes[i], u"%1routes[%2]."_s.arg(place).arg(i)));
    return {};
}

} // namespace mdash
