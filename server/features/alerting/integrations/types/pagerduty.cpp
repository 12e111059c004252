#include "api/codec/jsonmembers.h"
#include "base/asciitext.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> pagerDutyOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption(secretOption({"integrationKey", Text, userText("integrationOptions.integrationKey", u"Integration key"_s)})),
        {"severity", Template, userText("integrationOptions.severity", u"Severity"_s), "critical",
         userText("integrationOptions.severityHelp", u"critical, error, warning or info."_s), "critical error warning info"},
        {"summary", Template, userText("integrationOptions.summary", u"Summary"_s), defaultTitleTemplate},
        omissibleOption({"class", Template, userText("integrationOptions.class", u"Class"_s), "default"}),
        omissibleOption({"component", Template, userText("integrationOptions.component", u"Component"_s), "Metrics Dashboard"}),
        omissibleOption({"group", Template, userText("integrationOptions.group", u"Group"_s), "default"}),
        {"source", Template, userText("integrationOptions.source", u"Source"_s), "{{ .ExternalURL }}"},
        omissibleOption({"client", Template, userText("integrationOptions.client", u"Client"_s), "Metrics Dashboard"}),
        omissibleOption({"client_url", Template, userText("integrationOptions.clientUrl", u"Client URL"_s), "{{ .ExternalURL }}"}),
        {"details", TemplatePairs, userText("integrationOptions.details", u"Details"_s),
         "firing: {{ template \"__text_alert_list\" .Alerts.Firing }}\nresolved: {{ template \"__text_alert_list\" .Alerts.Resolved }}\n"
         "num_firing: {{ len .Alerts.Firing }}\nnum_resolved: {{ len .Alerts.Resolved }}",
         userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
        {"links", TemplatePairs, userText("integrationOptions.links", u"Links"_s), "",
         userText("integrationOptions.linksHelp", u"One name: value per line. The names are 1.href, 1.text, 2.href and so on."_s),
         "href text"},
        {"images", TemplatePairs, userText("integrationOptions.images", u"Images"_s), "",
         userText("integrationOptions.imagesHelp", u"One name: value per line. The names are 1.src, 1.alt, 1.href, 2.src and so on."_s),
         "src alt href"},
        {"url", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://events.pagerduty.com/v2/enqueue"},
        incidentKeyOption(),
        matchReOption(),
    };
}

Result<void> adaptPagerDutyImport(ReceiverImport::Texts &settings)
{
    settings.insert(u"severity"_s, settings.value(u"severity"_s, u"error"_s));
    return {};
}

void writePagerDutyPayload(JsonWriter &json, const OutgoingNotification &message)
{
    constexpr qsizetype maxSummaryLength = 1'024, maxNameLength = 255;
    constexpr std::size_t bytesOfDetails = 400'000; // the total limit is 512 KB
    const std::string notes = message.notes(), severity = lowered(message.rendered("severity"));
    const std::string lead = notes.empty() ? notes : truncateToLength(notes, maxSummaryLength / 2) + ' ';
    json.beginObject().member("summary", truncateToLength(lead + std::string(message.title()), maxSummaryLength));
    json.member("severity", severity == "error" || severity == "warning" || severity == "info" ? severity : "critical");
    for (const char *name : {"source", "class", "component", "group"})
        writeText(json, name, truncateToLength(message.rendered(name), maxNameLength));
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
    writeRendered(json, message, {"client", "client_url"});
    json.endObject();
    return {jsonPost(message.settings.text("url"), std::move(body))};
}

} // namespace

IntegrationType pagerDutyIntegration()
{
    return {
        .type = "pagerduty",
        .name = "PagerDuty",
        .description = userText("integrationTypes.pagerDuty", u"Triggers and resolves incidents in PagerDuty"_s),
        .options = pagerDutyOptions(),
        .hasSecretInBody = true,
        .titleOption = "summary",
        .mayRepeat = false,
        .hasIncidents = true,
        .requests = pagerDutyRequests,
        .import = {{"pagerduty"},
                   {{"service_key", "integrationKey"},
                    {"routing_key", "integrationKey"},
                    {"url"},
                    {"description", "summary"},
                    {"severity"},
                    {"class"},
                    {"component"},
                    {"group"},
                    {"source"},
                    {"client"},
                    {"client_url"},
                    {"details"},
                    {"links"},
                    {"images"}},
                   true,
                   adaptPagerDutyImport},
        .terraformNames = {{incidentKeySetting, ""}, {"links", ""}, {"images", ""}},
    };
}

} // namespace mdash
