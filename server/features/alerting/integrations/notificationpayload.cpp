#include "features/alerting/integrations/notificationpayload.h"

#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/notificationtexts.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/states/alertvalues.h"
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
    json.member("generatorURL", alert.generatorUrl).member("fingerprint", instance.labelsHash);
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
    json.member("externalURL", subject.rootUrl).member("appVersion", compatibilityVersion).member("version", "1");
    json.member("groupKey", truncateToBytes(subject.groupKey, maxPayloadPartLength)).key("alerts").beginArray();
    std::size_t written = 0;
    for (const NotificationAlert &alert : data.alerts) {
        const std::string one = alertJson(alert);
        if ((subject.maxAlerts > 0 && written == subject.maxAlerts) || text.size() + one.size() + spaceForCount > maxPayloadLength)
            break;
        json.raw(one);
        ++written;
    }
    json.endArray().member("truncatedAlerts", data.alerts.size() - written).endObject();
    return {std::move(text), fromUtf8(texts.title)};
}

} // namespace mdash
