#include "features/alerting/alerts/alertmanagerroutes.h"

#include "api/codec/jsonmembers.h"
#include "base/duration.h"
#include "base/regexbudget.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/alerting/alerts/rulestatesjson.h"
#include "features/alerting/alerts/silencesroutes.h"
#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/states/fingerprint.h"
#include "model/failurereason.h"
#include "platform/cluster/nodesstore.h"
#include "platform/feature/buildinfo.h"

#include <algorithm>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Millis resolveTimeout = std::chrono::minutes(5); // time after which an Alertmanager resolves an alert that is not posted again

/// Writes the fields `cluster` and `uptime`: the live nodes and the start time of the oldest. Only server administrators see the addresses.
void writeAlertmanagerCluster(JsonWriter &json, const ClusterState &cluster, const Principal &caller)
{
    TimePoint startedAt = fromEpochMillis(cluster.now);
    json.key("cluster").beginObject().member("status", "ready").key("peers").beginArray();
    for (const ClusterNode &node : cluster.nodes) {
        if (!node.isLive())
            continue;
        json.beginObject().member("name", node.name).member("address", caller.isServerAdmin ? node.address : QString()).endObject();
        startedAt = std::min(startedAt, fromEpochMillis(node.startedAt));
    }
    json.endArray().endObject().member("uptime", formatTimestamp(startedAt));
}

} // namespace

void AlertmanagerRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.instances:read");
    const std::string base = "/api/alertmanager/grafana/api/v2";
    router.add({Method::Get, base + "/alerts", read, 1_KiB, handler(this, &AlertmanagerRoutes::alerts)}, OnCopy::AlertStates);
    router.add({Method::Get, base + "/alerts/groups", read, 1_KiB, handler(this, &AlertmanagerRoutes::groups)}, OnCopy::AlertStates);
    router.add({Method::Get, base + "/receivers", read, 1_KiB, handler(this, &AlertmanagerRoutes::receivers)});
    router.add({Method::Get, "/api/alertmanager/grafana/config/api/v1/receivers", Access::to("alert.notifications:read"), 1_KiB,
                handler(this, &AlertmanagerRoutes::contactPoints)},
               OnCopy::Never);
    router.add({Method::Get, base + "/status", read, 1_KiB, handler(this, &AlertmanagerRoutes::status)}, OnCopy::Never);
}

Result<FiringAlerts> AlertmanagerRoutes::wanted(const Request &request, const Principal &caller)
{
    const auto filter = TRY(filterOf(request));
    const bool active = request.queryBoolean("active", true), silenced = request.queryBoolean("silenced", true),
               inhibited = request.queryBoolean("inhibited", true), includesMuted = request.queryBoolean("includeMuted");
    const QString receiver = request.query("receiver").value_or(QString());
    const LabelMatcher pattern = createMatcher("receiver", LabelMatcher::Operator::Matches, receiver.toStdString());
    const bool isPattern = checkMatcher(pattern).has_value(); // a name need not be a valid pattern
    const std::string fingerprint = request.query("fingerprint").value_or(QString()).toStdString();
    FiringAlerts firing = TRY(m_states.firing(caller, filter, fingerprint));
    RegexBudget watch;
    std::erase_if(firing.alerts, [&](const ActiveAlert &alert) {
        const bool isShown = alert.isSuppressed() ? (silenced || alert.silencedBy.isEmpty()) && (inhibited || alert.inhibitedBy.empty())
                                                  : active || (includesMuted && alert.isMuted);
        const bool isReceived = receiver.isEmpty() || std::ranges::any_of(alert.groups, [&](const AlertGroupKey &each) {
                                    return each.route->receiver == receiver ||
                                           (isPattern && matches(pattern, {{pattern.label, each.route->receiver.toStdString()}}));
                                });
        return !isShown || !isReceived;
    });
    return watch.result().map([&] { return std::move(firing); });
}

void AlertmanagerRoutes::write(JsonWriter &json, const ActiveAlert &alert, TimePoint now, const std::set<QString> *silenceable) const
{
    const AlertInstance &instance = alert.instance;
    json.beginObject().key("annotations");
    writeLabels(json, instance.annotations);
    json.member("endsAt", formatTimestamp(now + resolveTimeout))
        .member("fingerprint", fingerprintOf(instance))
        .key("receivers")
        .beginArray();
    for (const AlertGroupKey &group : alert.groups)
        json.beginObject().member("name", group.route->receiver).endObject();
    json.endArray().member("startsAt", formatTimestamp(instance.startsAt)).key("status").beginObject();
    json.member("state", alert.isSuppressed() ? "suppressed" : "active").key("silencedBy").beginArray();
    for (const QString &id : alert.silencedBy)
        json.value(id);
    json.endArray().key("inhibitedBy").beginArray();
    for (const std::string &hash : alert.inhibitedBy)
        json.value(hash);
    json.endArray().endObject().member("updatedAt", formatTimestamp(instance.lastTick));
    const auto link = instance.annotations.find("__generatorURL__");
    const std::string page =
        instance.ruleUid.startsWith(u'(') ? "alerting" : "alerting/grafana/" + instance.ruleUid.toStdString() + "/view";
    json.member("generatorURL", link == instance.annotations.end() ? m_rootUrl + page : link->second);
    if (silenceable) {
        json.member("acknowledged", alert.isAcknowledged).member("muted", alert.isMuted);
        writeText(json, "acknowledgedBy", alert.acknowledgedBy.toStdString());
        json.member("canSilence", silenceable->contains(instance.ruleUid));
        writeMeasuredValues(json, instance.value, alert.condition);
    }
    json.member("ruleUid", instance.ruleUid).key("labels");
    writeLabels(json, instance.labels.contains(originLabel) ? withoutInternal(instance.labels) : instance.labels);
    json.endObject();
}

Result<Response> AlertmanagerRoutes::alerts(const Request &request, const Principal &caller)
{
    const bool hasDetails = request.queryBoolean("details");
    const auto firing = wanted(request, caller);
    const auto silenceable = firing.and_then(
        [&](const FiringAlerts &all) { return hasDetails ? m_states.silenceable(caller, all) : Result<std::set<QString>>(); });
    return silenceable.map([&](const std::set<QString> &uids) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            std::set<std::string> listed; // Alertmanager has one alert where several Prometheus rules give equal labels
            for (const ActiveAlert &alert : firing->alerts) {
                if (hasDetails || !hasPrometheusIdentity(alert.instance) || listed.insert(fingerprintOf(alert.instance)).second)
                    write(json, alert, firing->now, hasDetails ? &uids : nullptr);
            }
            json.endArray();
        }));
    });
}

Result<Response> AlertmanagerRoutes::groups(const Request &request, const Principal &caller)
{
    return wanted(request, caller).map([&](const FiringAlerts &firing) {
        struct Group
        {
            const AlertGroupKey *key = nullptr;
            std::vector<const ActiveAlert *> alerts;
        };
        std::map<std::string, Group> groups;
        for (const ActiveAlert &alert : firing.alerts) {
            for (const AlertGroupKey &key : alert.groups) {
                Group &group = groups[key.groupId];
                group.key = &key;
                group.alerts.push_back(&alert);
            }
        }
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const auto &[id, group] : groups) {
                json.beginObject().key("labels");
                writeLabels(json, group.key->labels);
                json.key("receiver").beginObject().member("name", group.key->route->receiver).endObject().key("alerts").beginArray();
                for (const ActiveAlert *alert : group.alerts)
                    write(json, *alert, firing.now);
                json.endArray();
                if (request.queryBoolean("values")) // in the order of the alerts
                    writeArray(json, "valueStrings", group.alerts,
                               [](JsonWriter &writer, const ActiveAlert *alert) { writer.value(alert->instance.value); });
                json.endObject();
            }
            json.endArray();
        }));
    });
}

Result<Response> AlertmanagerRoutes::receivers(const Request &, const Principal &caller)
{
    return m_notifications.document(caller.orgId).map([](const NotificationDocument &document) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const StoredContactPoint &point : document.contactPoints)
                json.beginObject().member("name", point.name).endObject();
            json.endArray();
        }));
    });
}

/// Lists the contact points with the result of the latest delivery attempt of each integration.
Result<Response> AlertmanagerRoutes::contactPoints(const Request &, const Principal &caller)
{
    const auto document = TRY(m_notifications.document(caller.orgId));
    const auto attempts = TRY(m_attempts.newest(caller.orgId, document));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const StoredContactPoint &point : document.contactPoints) {
            json.beginObject()
                .member("name", point.name)
                .member("active", usesContactPoint(document.policies, point.name))
                .key("integrations")
                .beginArray();
            for (const StoredIntegration &each : point.integrations) {
                const auto known = attempts.find(each.uid);
                const NewestAttempt attempt = known == attempts.end() ? NewestAttempt{} : known->second;
                json.beginObject().member("name", each.type).member("sendResolved", each.sendResolved);
                json.member("lastNotifyAttempt", formatTimestamp(attempt.armedAt));
                json.member("lastNotifyAttemptDuration", formatDuration(attempt.endedAt.value_or(attempt.armedAt) - attempt.armedAt));
                writeText(json, "lastNotifyAttemptError",
                          attempt.isDelivered ? std::string()
                                              : withFailureReason(attempt.detail, attempt.reason, caller.isServerAdmin).toStdString());
                json.endObject();
            }
            json.endArray().endObject();
        }
        json.endArray();
    }));
}

Result<Response> AlertmanagerRoutes::status(const Request &, const Principal &caller)
{
    const auto cluster = TRY(NodesStore(m_database).state());
    return m_notifications.document(caller.orgId).map([&](const NotificationDocument &document) {
        const std::string whole = jsonBody([&](JsonWriter &json) { writeAlertmanagerConfig(json, document, SettingsView::Reader); });
        const std::string config(rawMember(whole, "alertmanager_config"));
        std::string original; // tools show it as text, and JSON is valid YAML
        JsonWriter(original).value(config);
        return Response::json(jsonBody([&](JsonWriter &json) {
            writeAlertmanagerCluster(json.beginObject(), cluster, caller);
            json.rawMember("config", withMembersOfObject(config, {{"original", original}}));
            json.key("versionInfo").beginObject().member("version", m_visibility.shown(productVersion, caller));
            json.member("revision", m_visibility.shown(productCommit, caller));
            json.member("branch", "").member("buildDate", "").member("buildUser", "").member("goVersion", "").endObject().endObject();
        }));
    });
}

} // namespace mdash
