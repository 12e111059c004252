#include "base/asciitext.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> victorOpsOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption(secretOption({"url", UrlTemplate, userText("integrationOptions.restEndpointUrl", u"REST endpoint URL"_s), "",
                                     userText("integrationOptions.restEndpointHelp", u"Includes the API key and the routing key."_s)})),
        {"messageType", Template, userText("integrationOptions.messageType", u"Message type"_s), "CRITICAL",
         userText("integrationOptions.messageTypeHelp", u"CRITICAL, WARNING or INFO."_s), "CRITICAL WARNING INFO ACKNOWLEDGEMENT RECOVERY"},
        titleOption(),
        descriptionOption(),
        incidentKeyOption(),
        matchReOption(),
    };
}

Result<void> adaptVictorOpsImport(ReceiverImport::Texts &settings)
{
    const QString key = settings.take(u"api_key"_s), routing = settings.take(u"routing_key"_s);
    if (key.isEmpty() || routing.isEmpty() || routing.contains("{{"_L1))
        return fail(ErrorCode::InvalidInput,
                    userText("import.victorOpsKeys", u"expected an api_key and a routing_key that is not a template"_s));
    const QString base = settings.value(u"url"_s, u"https://alert.victorops.com/integrations/generic/20131114/alert"_s);
    settings.insert(u"url"_s, fromUtf8(urlWithPath(base.toStdString(), key.toStdString() + '/' + routing.toStdString())));
    return {};
}

ServiceRequests victorOpsRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxNameLength = 1'024;
    constexpr std::string_view messageTypes[] = {"WARNING", "INFO", "ACKNOWLEDGEMENT", "RECOVERY"};
    const std::string wanted = lowered(message.rendered("messageType"));
    const auto *known = std::ranges::find(messageTypes, wanted, lowered);
    const std::string_view whileFiring = known == std::end(messageTypes) ? "CRITICAL" : *known;
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("message_type", message.isFiring() ? whileFiring : "RECOVERY").member("entity_id", message.incidentKey());
    json.member("entity_display_name", truncateToLength(message.title(), maxNameLength));
    json.member("state_message", message.truncatedText()).member("timestamp", epochMillisOf(message.claim.decidedAt) / 1'000);
    if (const std::string url = message.imageUrl(); !url.empty())
        json.member("image_url", url);
    json.member("monitoring_tool", senderName).member("alert_url", message.link()).endObject();
    return {jsonPost(message.url(), std::move(body))};
}

void readVictorOpsResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    if (outcome.report.result == DeliveryResult::Delivered && result.json["result"].string() == "failure")
        outcome.report.result = DeliveryResult::Rejected;
}

} // namespace

IntegrationType victorOpsIntegration()
{
    return {
        .type = "victorops",
        .name = "VictorOps",
        .description = userText("integrationTypes.victorOps", u"Sends alerts to VictorOps"_s),
        .options = victorOpsOptions(),
        .titleOption = "title",
        .messageOption = "description",
        .maxLength = 20'480,
        .mayRepeat = false,
        .hasIncidents = true,
        .requests = victorOpsRequests,
        .readResponse = readVictorOpsResponse,
        .import = {{"victorops"},
                   {{"api_url", "url"},
                    {"api_key"},
                    {"routing_key"},
                    {"message_type", "messageType"},
                    {"entity_display_name", "title"},
                    {"state_message", "description"}},
                   true,
                   adaptVictorOpsImport},
        .terraformNames = {{incidentKeySetting, ""}},
    };
}

} // namespace mdash
