#include "features/alerting/integrations/servicerequests.h"

#include "api/jsonmembers.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

ServiceRequests discordRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxContentLength = 2'000, maxTitleLength = 256;
    std::string body;
    JsonWriter json(body);
    const std::string text = truncateToLength(message.text(), maxContentLength);
    const bool isInEmbed = message.settings.isOn("use_embed_description");
    json.beginObject().member("content", isInEmbed ? std::string() : text);
    if (!message.settings.isOn("use_discord_username"))
        json.member("username", senderName);
    writeText(json, "avatar_url", std::string(message.rendered("avatar_url")));
    if (message.settings.text("message") == defaultMessageTemplate) // with the default template, an @everyone can only come from a label
        json.rawMember("allowed_mentions", R"({"parse":[]})");
    json.key("embeds").beginArray().beginObject().member("type", "rich").member("title", truncateToLength(message.title(), maxTitleLength));
    json.member("url", message.link()).member("color", fromUtf8(message.colour().substr(1)).toInt(nullptr, 16));
    if (isInEmbed)
        json.member("description", text);
    if (!message.image.empty())
        json.rawMember("image", R"({"url":"attachment://panel.png"})");
    json.key("footer").beginObject().member("text", senderName).endObject().endObject().endArray().endObject();
    if (!message.image.empty())
        return {imagePost(message.url(), {{"payload_json", body}}, "files[0]", message.image)};
    return {jsonPost(message.url(), std::move(body))};
}

} // namespace mdash
