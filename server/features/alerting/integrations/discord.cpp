#include "features/alerting/integrations/servicerequests.h"

#include "api/jsonmembers.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

ServiceRequests discordRequests(const OutgoingMessage &message)
{
    constexpr qsizetype mostOfContent = 2'000, mostOfTitle = 256;
    std::string body;
    JsonWriter json(body);
    const std::string text = cutToLength(message.text(), mostOfContent);
    const bool isInEmbed = message.settings.isOn("use_embed_description");
    json.beginObject().member("content", isInEmbed ? std::string() : text);
    if (!message.settings.isOn("use_discord_username"))
        json.member("username", senderName);
    writeText(json, "avatar_url", std::string(message.rendered("avatar_url")));
    if (message.settings.text("message") == defaultMessageTemplate) // an @everyone there comes from a label
        json.rawMember("allowed_mentions", R"({"parse":[]})");
    json.key("embeds").beginArray().beginObject().member("type", "rich").member("title", cutToLength(message.title(), mostOfTitle));
    json.member("url", message.link()).member("color", fromUtf8(message.colour().substr(1)).toInt(nullptr, 16));
    if (isInEmbed)
        json.member("description", text);
    if (!message.picture.empty())
        json.rawMember("image", R"({"url":"attachment://panel.png"})");
    json.key("footer").beginObject().member("text", senderName).endObject().endObject().endArray().endObject();
    if (!message.picture.empty())
        return {picturePost(message.url(), {{"payload_json", body}}, "files[0]", message.picture)};
    return {jsonPost(message.url(), std::move(body))};
}

} // namespace mdash
