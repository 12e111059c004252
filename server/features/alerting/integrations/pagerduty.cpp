#include "features/alerting/integrations/servicerequests.h"

#include "base/asciitext.h"
#include "base/utf8.h"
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

using PagerDutyItems = std::vector<std::map<std::string, std::string>>;

/// Groups pairs such as `1.href` and `1.text` by their number. As in Alertmanager, an item whose URL is empty is omitted.
PagerDutyItems pagerDutyItems(const SettingPairs &pairs, const std::string &urlField)
{
    std::map<int, PagerDutyItems::value_type> byNumber;
    for (const auto &[name, text] : pairs)
        byNumber[fromUtf8(name).section(u'.', 0, 0).toInt()][lowered(name.substr(name.find('.') + 1))] = text;
    PagerDutyItems items;
    for (auto &[number, fields] : byNumber) {
        if (!fields[urlField].empty())
            items.push_back(std::move(fields));
    }
    return items;
}

void writePagerDutyItems(JsonWriter &json, std::string_view name, const PagerDutyItems &items)
{
    if (items.empty())
        return;
    json.key(name).beginArray();
    for (const auto &fields : items) {
        json.beginObject();
        for (const auto &[field, text] : fields)
            json.member(field, text);
        json.endObject();
    }
    json.endArray();
}

} // namespace

ServiceRequests pagerDutyRequests(const OutgoingNotification &message)
{
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("routing_key", message.settings.text("integrationKey")).member("dedup_key", message.incidentKey());
    json.member("event_action", message.isFiring() ? "trigger" : "resolve");
    writePagerDutyPayload(json.key("payload"), message);
    PagerDutyItems links = pagerDutyItems(message.renderedPairs("links"), "href");
    PagerDutyItems images = pagerDutyItems(message.renderedPairs("images"), "src");
    if (links.empty())
        links.push_back({{"href", message.link()}, {"text", "Show alerts"}});
    if (const std::string url = message.imageUrl(); url.starts_with("https://")) // PagerDuty accepts only https URLs
        images.push_back({{"src", url}});
    writePagerDutyItems(json, "links", links);
    writePagerDutyItems(json, "images", images);
    json.member("client", message.rendered("client")).member("client_url", message.rendered("client_url")).endObject();
    return {jsonPost(message.settings.text("url"), std::move(body))};
}

} // namespace mdash
