#include "features/alerting/integrations/notificationpayload.h"

#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/notificationtexts.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/states/fingerprint.h"
#include "frames/alertvalues.h"
#include "platform/feature/buildinfo.h"

namespace mdash {

namespace {

constexpr std::size_t maxPayloadLength = 1u << 20;
constexpr std::size_t spaceForCount = 64; // reserved for `truncatedAlerts` and brackets

constexpr std::size_t maxPayloadPartLength = 160u << 10; // one set of labels or annotations

/// Truncates overlong label sets to leave room for the alerts.
std::string payloadLabels(Labels labels)
{
    if (std::string whole = writeLabels(labels); whole.size() <= maxPayloadPartLength)
        return whole;
    for (auto &[name, value] : labels)
        value = truncateToBytes(value, maxPayloadPartLength / labels.size());
    return writeLabels(labels);
}

std::string alertJson(const NotificationAlert &alert)
{
    const AlertInstance &instance = alert.instance;
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("status", alert.isFiring ? "firing" : "resolved");
    json.rawMember("labels", payloadLabels(alert.labels)).rawMember("annotations", payloadLabels(alert.annotations));
    json.member("startsAt", formatTimestamp(instance.startsAt)).member("endsAt", formatTimestamp(alert.endsAt()));
    json.member("generatorURL", alert.generatorUrl).member("fingerprint", fingerprintOf(instance));
    json.member("silenceURL", alert.silenceUrl.size() > maxPayloadPartLength ? std::string() : alert.silenceUrl);
    if (!instance.ruleUid.startsWith(u'('))
        json.member("ruleUID", instance.ruleUid).member("orgId", instance.orgId.value);
    if (!alert.imageUrl.empty())
        json.member("imageURL", alert.imageUrl);
    json.member("dashboardURL", alert.dashboardUrl).member("panelURL", alert.panelUrl).key("values").beginObject();
    for (const auto &[refId, number] : readAlertValues(instance.value))
        json.member(refId, number);
    json.endObject().member("valueString", truncateToBytes(instance.value, maxPayloadPartLength)).endObject();
    return text;
}

/// As much of the reverse of alertJson() as the default text needs.
AlertInstance instanceInPayload(const JsonValue &alert)
{
    AlertInstance instance{.ruleUid = QStringLiteral("(payload)")}; // so that the annotation gives the link
    instance.labels = readLabels(alert["labels"].json());
    instance.annotations = readLabels(alert["annotations"].json());
    instance.annotations["__generatorURL__"] = alert["generatorURL"].string();
    instance.value = alert["valueString"].string();
    return instance;
}

/// The JSON of the alerts with the highest priority that fit into @p space and the integration's `maxAlerts`.
std::map<std::size_t, std::string> listedAlerts(const NotificationData &data, std::size_t space)
{
    // An e-mail shows only its first alerts in full, and mail clients cut off its end.
    const bool isByPriority = data.subject.integration && integrationTypeOf(data.subject.integration->type).isMail();
    std::map<std::size_t, std::string> listed; // by position
    for (const std::size_t i : data.byPriority) {
        std::string one = alertJson(data.alerts[i]);
        if (one.size() >= space)
            break;
        space -= one.size() + 1;
        listed.emplace(isByPriority ? listed.size() : i, std::move(one));
        if (listed.size() == data.subject.maxAlerts)
            break;
    }
    return listed;
}

/// The limit of a type without a message applies to its payload, but always leaves room for the most important alert.
std::size_t spaceForAlerts(const NotificationData &data, std::size_t used)
{
    const std::size_t space = maxPayloadLength - std::min(maxPayloadLength, used);
    const IntegrationType *type = data.subject.integration ? &integrationTypeOf(data.subject.integration->type) : nullptr;
    if (!type || !type->messageOption.empty() || type->maxBytes == 0 || data.byPriority.empty())
        return space;
    return std::min(space,
                    std::max(type->maxBytes - std::min(type->maxBytes, used), alertJson(data.alerts[data.byPriority.front()]).size() + 1));
}

void writeNotificationTexts(JsonWriter &json, const NotificationTexts &texts)
{
    json.member("title", texts.title).member("message", texts.message);
    if (!texts.others.empty())
        json.rawMember("rendered", texts.others);
    if (texts.notes.isEmpty())
        return;
    json.key("notes").beginArray();
    for (const QString &note : texts.notes)
        json.value(note);
    json.endArray();
}

} // namespace

NotificationPayload notificationPayload(const NotificationSubject &subject, const std::vector<AlertInstance> &instances,
                                        const NotificationContent &content)
{
    const NotificationData data(subject, instances, content);
    const NotificationTexts texts =
        notificationTexts(data, IntegrationSettings(subject.integration ? *subject.integration : Integration()));

    std::string text;
    JsonWriter json(text);
    json.beginObject().member("receiver", subject.receiver).member("status", data.status).member("orgId", subject.orgId.value);
    json.member("state", content.isResolved() ? "ok" : "alerting");
    writeNotificationTexts(json, texts);
    json.rawMember("groupLabels", payloadLabels(data.groupLabels)).rawMember("commonLabels", payloadLabels(data.commonLabels));
    json.rawMember("commonAnnotations", payloadLabels(data.commonAnnotations));
    if (!subject.incidentKey.empty())
        json.member("incidentKey", subject.incidentKey);
    json.member("externalURL", subject.rootUrl).member("appVersion", reportedVersion()).member("version", "1");
    json.member("groupKey", truncateToBytes(subject.groupKey, maxPayloadPartLength)).key("alerts").beginArray();
    const auto listed = listedAlerts(data, spaceForAlerts(data, text.size() + spaceForCount));
    for (const auto &[position, alert] : listed)
        json.raw(alert);
    json.endArray().member("truncatedAlerts", data.alerts.size() - listed.size()).endObject();
    return {std::move(text), fromUtf8(texts.title)};
}

std::string payloadWithDefaultText(const std::string &payload, const NotificationConfig &config, const Integration &integration)
{
    const auto document = JsonDocument::parse(payload);
    if (!document)
        return payload;
    const JsonValue old = document->root();
    NotificationSubject subject{.orgId = {old["orgId"].integer()},
                                .receiver = old["receiver"].text(),
                                .groupLabels = readLabels(old["groupLabels"].json()),
                                .rootUrl = std::string(old["externalURL"].string()),
                                .config = &config,
                                .integration = &integration,
                                .usesDefaultText = true};
    for (const JsonValue &note : old["notes"].elements())
        subject.notes.append(note.text());
    if (subject.notes.contains(defaultTextNote))
        return payload;
    std::vector<AlertInstance> instances;
    NotificationContent content;
    for (const JsonValue &alert : old["alerts"].elements()) {
        (alert["status"].string() == "firing" ? content.firing : content.resolved).push_back(instances.size());
        instances.push_back(instanceInPayload(alert));
    }
    std::string text;
    JsonWriter json(text);
    writeNotificationTexts(json.beginObject(), notificationTexts({subject, instances, content}, IntegrationSettings(integration)));
    for (const auto &[name, value] : old.members()) {
        if (name != "title" && name != "message" && name != "rendered" && name != "notes")
            json.rawMember(name, value.json());
    }
    json.endObject();
    return text;
}

} // namespace mdash
