#include "features/alerting/integrations/servicerequests.h"

#include "base/asciitext.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

namespace {

void writePagerDutyPayload(JsonWriter &json, const OutgoingNotification &message)
{
    constexpr qsizetype maxSummaryLength = 1'024, maxNameLength = 255;
    constexpr std::size_t bytesOfDetails = 400'000; // the total limit is 512 KB
    const std::string notes = message.notes(), severity = lowered(message.rendered("severity"));
    const std::string lead = notes.empty() ? notes : truncateToLength(notes, maxSummaryLength / 2) + ' ';
    json.beginObject().member("summary", truncateToLength(lead + std::string(message.title()), maxSummaryLength));
    json.member("severity", severity == "error" || severity == "warning" || severity == "info" ? severity : "critical");
    for (const char *name : {"source", "class", "component", "group"})
        json.member(name, truncateToLength(message.rendered(name), maxNameLength));
    json.key("custom_details").beginObject();
    const SettingPairs details = message.renderedPairs("details");
    for (const auto &[name, text] : details)
        json.member(name, truncateToBytes(text, bytesOfDetails / details.size()));
    json.endObject().endObject();
}

} // namespace

ServiceRequests pagerDutyRequests(const OutgoingNotification &message)
{
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("routing_key", message.settings.text("integrationKey")).member("dedup_key", message.incidentKey());
    json.member("event_action", message.isFiring() ? "trigger" : "resolve");
    writePagerDutyPayload(json.key("payload"), message);
    if (const std::string url = message.imageUrl(); url.starts_with("https://")) // PagerDuty accepts only https URLs
        json.key("images").beginArray().beginObject().member("src", url).endObject().endArray();
    json.member("client", message.rendered("client")).member("client_url", message.rendered("client_url")).key("links").beginArray();
    json.beginObject().member("href", message.link()).member("text", "Show alerts").endObject().endArray().endObject();
    return {jsonPost(message.settings.text("url"), std::move(body))};
}

} // namespace mdash
