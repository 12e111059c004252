#include "base/asciitext.h"
#include "features/alerting/integrations/typesupport.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> teamsOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"url", UrlTemplate, userText("integrationOptions.webhookUrl", u"Webhook URL"_s), "",
                        userText("integrationOptions.teamsUrlHelp", u"Create it with the Workflows app in Teams."_s)}),
        titleOption(),
        {"sectiontitle", Template, userText("integrationOptions.sectionTitle", u"Section title"_s)},
        {"message", LongTemplate, userText("integrationOptions.message", u"Message"_s), R"({{ template "teams.default.message" . }})"},
    };
}

/// Whether @p url belongs to an Office 365 connector rather than a workflow.
bool isTeamsConnectorUrl(std::string_view url)
{
    const QUrl parsed(fromUtf8(url));
    return parsed.host().endsWith(".office.com"_L1) || parsed.path().contains("/IncomingWebhook/"_L1);
}

UserText teamsWarning(const IntegrationSettings &settings)
{
    return isTeamsConnectorUrl(settings.text("url"))
               ? userText("routing.teamsConnectorRetired",
                          u"Microsoft has retired Office 365 connectors: replace the URL with one from the Workflows app in Teams"_s)
               : UserText();
}

/// A connector confirms only with `1`, and a workflow with status 202. Behind another URL, there may also be a relay with its own response.
bool isTeamsConfirmation(const ServiceResponse &result)
{
    constexpr std::string_view confirmations[] = {"1", "", "ok", "accepted", "success"};
    const std::string text = lowered(trimmed(result.body));
    if (isTeamsConnectorUrl(result.message.url()))
        return text == "1";
    return result.status != 200 || std::ranges::count(confirmations, text) > 0 || (result.json.isObject() && result.json["error"].isNull());
}

ServiceRequests teamsRequests(const OutgoingNotification &message)
{
    constexpr std::size_t bytesOfTitle = 600;
    std::string body;
    JsonWriter json(body);
    const auto block = [&json](std::string_view text) -> JsonWriter & {
        return json.beginObject().member("type", "TextBlock").member("text", text).member("wrap", true);
    };
    json.beginObject().member("type", "message").member("summary", truncateToBytes(message.title(), bytesOfTitle));
    json.key("attachments").beginArray().beginObject().member("contentType", "application/vnd.microsoft.card.adaptive");
    json.key("content").beginObject().member("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
    json.member("type", "AdaptiveCard").member("version", "1.4").rawMember("msteams", R"({"width":"Full"})").key("body").beginArray();
    block(truncateToBytes(escapedLinks(message.title()), bytesOfTitle)).member("size", "large").member("weight", "bolder");
    json.member("color", message.isFiring() ? "attention" : "good").endObject();
    if (const std::string_view section = message.rendered("sectiontitle"); !section.empty())
        block(truncateToBytes(section, bytesOfTitle)).member("weight", "bolder").endObject();
    block(message.truncatedText()).endObject();
    if (const std::string url = message.imageUrl(); !url.empty())
        json.beginObject().member("type", "Image").member("url", url).endObject();
    json.endArray().key("actions").beginArray();
    json.beginObject().member("type", "Action.OpenUrl").member("title", "Show alerts").member("url", message.link()).endObject();
    json.endArray().endObject().endObject().endArray().endObject();
    return {jsonPost(message.url(), std::move(body))};
}

/// Connectors return 200 and report the real status in the response text.
void readTeamsResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    using enum DeliveryResult;
    const auto contains = [&](std::string_view words) { return result.body.find(words) != std::string_view::npos; };
    if (outcome.report.result != Delivered)
        return;
    if (contains("HTTP error") || contains("delivery failed"))
        outcome.report.result = contains("HTTP error 429") ? NotDelivered : contains("HTTP error 4") ? Rejected : Ambiguous;
    else if (!isTeamsConfirmation(result))
        outcome.report.result = Rejected;
}

} // namespace

IntegrationType teamsIntegration()
{
    return {
        .type = "teams",
        .name = "Microsoft Teams",
        .description = userText("integrationTypes.teams", u"Sends notifications to a Microsoft Teams channel"_s),
        .options = teamsOptions(),
        .hasSecretInPath = true,
        .warning = teamsWarning,
        .titleOption = "title",
        .messageOption = "message",
        .maxBytes = 11'000, // the whole request may have 28 KB in UTF-16
        .escape = always<escapedForTeams>,
        .requests = teamsRequests,
        .readResponse = readTeamsResponse,
        .import = {{"msteams", "msteamsv2"}, {{"webhook_url", "url"}, {"title"}, {"text", "message"}}},
        .terraformNames = {{"sectiontitle", "section_title"}},
    };
}

} // namespace mdash
