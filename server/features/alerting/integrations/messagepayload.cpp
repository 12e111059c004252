#include "features/alerting/integrations/messagepayload.h"

#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/messagetexts.h"
#include "features/alerting/states/alertvalues.h"

namespace mdash {

namespace {

constexpr std::size_t longestPayload = 1u << 20;
constexpr std::size_t roomForCount = 64; // of it, for `truncatedAlerts` and brackets

std::string alertJson(const ToldAlert &alert)
{
    const AlertInstance &instance = alert.instance;
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("status", alert.isFiring ? "firing" : "resolved");
    json.rawMember("labels", writeLabels(alert.labels)).rawMember("annotations", writeLabels(alert.annotations));
    json.member("startsAt", formatTimestamp(instance.startsAt)).member("endsAt", formatTimestamp(alert.endsAt()));
    json.member("generatorURL", alert.generatorUrl).member("fingerprint", instance.labelsHash).member("silenceURL", alert.silenceUrl);
    if (!alert.imageUrl.empty())
        json.member("imageURL", alert.imageUrl);
    json.member("dashboardURL", alert.dashboardUrl).member("panelURL", alert.panelUrl).key("values").beginObject();
    for (const auto &[refId, number] : readAlertValues(instance.value))
        json.member(refId, number);
    json.endObject().member("valueString", instance.value).endObject();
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
    json.rawMember("groupLabels", writeLabels(data.groupLabels)).rawMember("commonLabels", writeLabels(data.commonLabels));
    json.rawMember("commonAnnotations", writeLabels(data.commonAnnotations));
    json.member("externalURL", subject.rootUrl).member("version", "1").member("groupKey", subject.groupKey).key("alerts").beginArray();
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
