#include "features/alerting/integrations/servicerequests.h"

#include "features/alerting/integrations/servicetext.h"

namespace mdash {

ServiceRequests googleChatRequests(const OutgoingNotification &message)
{
    constexpr std::size_t bytesOfTitle = 1'000;
    const std::string title = truncateToBytes(message.title(), bytesOfTitle);
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("fallbackText", title).key("cardsV2").beginArray().beginObject().member("cardId", "alerts");
    json.key("card").beginObject().key("header").beginObject().member("title", title).endObject();
    json.key("sections").beginArray().beginObject();
    json.member("header",
                "<font color=\"" + std::string(message.colour()) + "\">" + (message.isFiring() ? "Firing" : "Resolved") + "</font>");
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

} // namespace mdash
