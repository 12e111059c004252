#include "features/alerting/integrations/alertmanagerpost.h"

#include "base/asciitext.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/httpconfig.h"
#include "features/alerting/integrations/servicerequests.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

namespace {

/// Alertmanager before 0.27 rejects an alert with any other kind of label name.
Labels withClassicNames(const Labels &labels)
{
    Labels renamed;
    for (const auto &[name, value] : labels) {
        std::string classic = name.empty() || (name.front() >= '0' && name.front() <= '9') ? '_' + name : name;
        std::ranges::replace_if(classic, std::not_fn(isWord), '_');
        while (classic != name && (labels.contains(classic) || renamed.contains(classic)))
            classic += '_';
        renamed.emplace(std::move(classic), value);
    }
    return renamed;
}

} // namespace

void writePostableAlert(JsonWriter &json, const PostableAlert &alert, TimePoint now)
{
    constexpr std::chrono::minutes lifetime{4};
    json.beginObject().rawMember("labels", writeLabels(withClassicNames(alert.labels)));
    json.rawMember("annotations", writeLabels(withClassicNames(alert.annotations))).member("startsAt", alert.startsAt);
    json.member("endsAt", std::max(alert.startsAt, alert.endsAt.empty() ? formatTimestamp(now + lifetime) : alert.endsAt));
    if (isHttpUrl(alert.generatorUrl))
        json.member("generatorURL", alert.generatorUrl);
    json.endObject();
}

ServiceRequests alertmanagerPosts(const IntegrationSettings &settings)
{
    const std::string path = "/api/v2/alerts";
    ServiceRequests requests;
    for (const std::string &each : commaSeparated(settings.text("url"))) {
        const std::string address(trimmed(each, "/"));
        EgressRequest &request = requests.emplace_back(jsonPost(address.ends_with(path) ? address : address + path, {}));
        request.basicUser = settings.text("basicAuthUser");
        request.basicPassword = settings.secret("basicAuthPassword");
        setHttpConfig(request, settings);
    }
    return requests;
}

ServiceRequests alertmanagerRequests(const OutgoingNotification &message)
{
    const std::string notes = message.notes();
    std::string body;
    JsonWriter json(body);
    json.beginArray();
    for (const JsonValue &each : message.payload()["alerts"].elements()) {
        PostableAlert alert{
            readLabels(each["labels"].json()), readLabels(each["annotations"].json()), std::string(each["startsAt"].string()),
            std::string(each["status"].string() == "firing" ? "" : each["endsAt"].string()), std::string(each["generatorURL"].string())};
        if (!notes.empty())
            alert.annotations.emplace("notes", notes);
        writePostableAlert(json, alert, message.claim.claimedAt);
    }
    json.endArray();
    ServiceRequests requests = alertmanagerPosts(message.settings);
    for (EgressRequest &request : requests)
        request.body = body;
    if (!requests.empty()) // each attempt's result comes from the next cluster member; one success is enough
        std::ranges::rotate(requests, requests.begin() + std::max(message.claim.fence - 1, 0) % std::ssize(requests));
    return requests;
}

} // namespace mdash
