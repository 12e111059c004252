#include "features/alerting/integrations/alertmanagerformat.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> incidentIoOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"url", Url, u"URL"_s}),
        secretOption({"alert_source_token", Text, userText("integrationOptions.token", u"Token"_s)}),
        {"max_alerts", Number, userText("integrationOptions.maxAlerts", u"Max alerts"_s), "0",
         userText("integrationOptions.maxAlertsHelp", u"0 means no limit."_s)},
        {"metadata", TemplatePairs, userText("integrationOptions.metadata", u"Metadata"_s), "",
         userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
        matchReOption(),
    };
}

/// Alertmanager's webhook body.
std::string incidentIoBody(const OutgoingNotification &message)
{
    const auto webhook = JsonDocument::parse(alertmanagerWebhookBody(message.payload()));
    const JsonValue data = webhook ? webhook->root() : JsonValue();
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("version", "1");
    for (const char *name :
         {"receiver", "status", "groupKey", "groupLabels", "commonLabels", "commonAnnotations", "externalURL", "alerts", "truncatedAlerts"})
        json.rawMember(name, data[name].json());
    if (const SettingPairs metadata = message.renderedPairs("metadata"); !metadata.empty())
        json.rawMember("metadata", writeLabels({metadata.begin(), metadata.end()}));
    json.endObject();
    return body;
}

ServiceRequests incidentIoRequests(const OutgoingNotification &message)
{
    EgressRequest request = jsonPost(message.settings.text("url"), incidentIoBody(message));
    setDeliveryHeaders(request, message.claim);
    if (message.settings.isSet("alert_source_token")) // it may also be in the URL
        request.headers.emplace_back("Authorization", "Bearer " + message.settings.text("alert_source_token"));
    return {std::move(request)};
}

} // namespace

IntegrationType incidentIoIntegration()
{
    return {
        .type = "incidentio",
        .name = "incident.io",
        .description = sendsTo("incident.io"),
        .options = incidentIoOptions(),
        .aliases = {{"maxAlerts", "max_alerts"}},
        .acceptsImportedNames = true,
        .toleratedSettings = {"http_config.authorization.type"},
        .maxBytes = 500u << 10, // the request may have 512 KiB
        .mayRepeat = false,
        .opensIncidentsByGroupKey = true,
        .hasAlertmanagerFormat = always<true>,
        .requests = incidentIoRequests,
        .readResponse = rejectErrorInSuccess,
        .import = {{"incidentio"},
                   {{"url"},
                    {"alert_source_token"},
                    {"http_config.authorization.credentials", "alert_source_token"},
                    {"max_alerts"},
                    {"metadata"}}},
        .terraformNames = {{"incidentio", ""}},
    };
}

} // namespace mdash
