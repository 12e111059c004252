#include "features/alerting/integrations/mailalert.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> googleChatOptions()
{
    using enum IntegrationOption::Kind;
    return {secretWebhookOption(),
            titleOption(),
            messageOption(),
            {"hide_open_button", Switch, userText("integrationOptions.hideLinkButton", u"Hide the link button"_s)}};
}

ServiceRequests googleChatRequests(const OutgoingNotification &message)
{
    constexpr std::size_t bytesOfTitle = 1'000;
    const std::string title = truncateToBytes(message.title(), bytesOfTitle);
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("fallbackText", title).key("cardsV2").beginArray().beginObject().member("cardId", "alerts");
    json.key("card").beginObject().key("header").beginObject().member("title", title).endObject();
    json.key("sections").beginArray().beginObject();
    json.member("header", "<font color=\"" + std::string(message.colour()) + "\">" +
                              (message.isFiring() ? "Firing" : endOfAlerts(message).toStdString()) + "</font>");
    json.key("widgets").beginArray();
    json.beginObject().key("textParagraph").beginObject().member("text", message.truncatedText()).endObject().endObject();

    if (const std::string url = message.imageUrl(); url.starts_with("https://")) // Google Chat accepts only https URLs
        json.beginObject().key("image").beginObject().member("imageUrl", url).endObject().endObject();
    if (!message.settings.isOn("hide_open_button")) {
        json.beginObject().key("buttonList").beginObject().key("buttons").beginArray().beginObject().member("text", "Show alerts");
        json.key("onClick").beginObject().key("openLink").beginObject().member("url", message.link()).endObject().endObject();
        json.endObject().endArray().endObject().endObject();
    }

    json.endArray().endObject().endArray().endObject().endObject().endArray().endObject();
    return {jsonPost(message.url(), std::move(body))};
}

} // namespace

IntegrationType googleChatIntegration()
{
    return {
        .type = "googlechat",
        .name = "Google Chat",
        .description = userText("integrationTypes.googleChat", u"Sends notifications to a Google Chat space"_s),
        .options = googleChatOptions(),
        .toleratedSettings = {"hide_version_info"},
        .titleOption = "title",
        .messageOption = "message",
        .maxBytes = 26'000, // the whole request may have 32,000
        .escape = always<escapedAngles>,
        .requests = googleChatRequests,
        .terraformNames = {{"hide_open_button", ""}},
    };
}

} // namespace mdash
