#include "features/alerting/integrations/messagepayload.h"

#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/messagetexts.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/states/alertvalues.h"
#include "platform/feature/buildinfo.h"

namespace mdash {

namespace {

constexpr std::size_t longestPayload = 1u << 20;
constexpr std::size_t roomForCount = 64; // of it, for `truncatedAlerts` and brackets

constexpr std::size_t longestPayloadPart = 160u << 10; // one set of labels or annotations

/// Longer ones are cut, so that they leave room for alerts.
std::string payloadLabels(Labels labels)
{
    if (std::string whole = writeLabels(labels); whole.size() <= longestPayloadPart)
        return whole;
    for (auto &[name, value] : labels)
        value = cutToBytes(value, longestPayloadPart / labels.size());
    return writeLabels(labels);
}

std::string alertJson(const ToldAlert &alert)
{
    const AlertInstance &instance = alert.instance;
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("status", alert.isFiring ? "firing" : "resolved");
    json.rawMember("labels", payloadLabels(alert.labels)).rawMember("annotations", payloadLabels(alert.annotations));
    json.member("startsAt", formatTimestamp(instance.startsAt)).member("endsAt", formatTimestamp(alert.endsAt()));
    json.member("generatorURL", alert.generatorUrl).member("fingerprint", instance.labelsHash);
    json.member("silenceURL", alert.silenceUrl.size() > longestPayloadPart ? std::string() : alert.silenceUrl);
    if (!instance.ruleUid.startsWith(u'('))
        json.member("ruleUID", instance.ruleUid).member("orgId", instance.orgId.value);
    if (!alert.imageUrl.empty())
        json.member("imageURL", alert.imageUrl);
    json.member("dashboardURL", alert.dashboardUrl).member("panelURL", alert.panelUrl).key("values").beginObject();
    for (const auto &[refId, number] : readAlertValues(instance.value))
        json.member(refId, number);
    json.endObject().member("valueString", cutToBytes(instance.value, longestPayloadPart)).endObject();
    return text;
}

void writeMessageTexts(JsonWriter &json, const MessageTexts &texts)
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

MessagePayload messagePayload(const MessageSubject &subject, const std::vector<AlertInstance> &instances, const MessageContent &content)
{
    const MessageData data(subject, instances, content);
    const MessageTexts texts = messageTexts(data, IntegrationSettings(subject.integration ? *subject.integration : Integration()));

    std::string text;
    JsonWriter json(text);
    json.beginObject().member("receiver", subject.receiver).member("status", data.status).member("orgId", subject.orgId.value);
    json.member("state", content.isResolved() ? "ok" : "alerting");
    writeMessageTexts(json, texts);
    json.rawMember("groupLabels", payloadLabels(data.groupLabels)).rawMember("commonLabels", payloadLabels(data.commonLabels));
    json.rawMember("commonAnnotations", payloadLabels(data.commonAnnotations));
    if (!subject.incidentKey.empty())
        json.member("incidentKey", subject.incidentKey);
    json.member("externalURL", subject.rootUrl).member("appVersion", compatibilityVersion).member("version", "1");
    json.member("groupKey", cutToBytes(subject.groupKey, longestPayloadPart)).key("alerts").beginArray();
    std::size_t written = 0;
    for (const ToldAlert &alert : data.alerts) {
        const std::string one = alertJson(alert);
        if ((subject.mostAlerts > 0 && written == subject.mostAlerts) || text.size() + one.size() + roomForCount > longestPayload)
            break;
        json.raw(one);
        ++written;
    }
    json.endArray().member("truncatedAlerts", data.alerts.size() - written).endObject();
    return {std::move(text), fromUtf8(texts.title)};
}

} // namespace mdash
