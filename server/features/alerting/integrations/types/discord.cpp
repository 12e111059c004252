#include "api/codec/jsonmembers.h"
#include "features/alerting/integrations/typesupport.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> discordOptions()
{
    using enum IntegrationOption::Kind;
    return {
        secretWebhookOption(),
        titleOption(),
        messageOption(),
        {"avatar_url", Template, userText("integrationOptions.avatarUrl", u"Avatar URL"_s)},
        {"use_discord_username", Switch, userText("integrationOptions.useDiscordUsername", u"Use the webhook's Discord username"_s)},
        {"use_embed_description", Switch, userText("integrationOptions.messageInEmbed", u"Put the message in the embed"_s)},
    };
}

/// Without `wait=true`, Discord reports success even if it does not save the message.
std::string confirmingDiscordUrl(std::string_view url)
{
    const QString whole = fromUtf8(url).section(u'#', 0, 0);
    std::string confirming = whole.section(u'?', 0, 0).toStdString() + '?';
    for (const QString &parameter : whole.section(u'?', 1).split(u'&', Qt::SkipEmptyParts)) {
        if (!parameter.startsWith(u"wait="))
            confirming += parameter.toStdString() + '&';
    }
    return confirming + "wait=true";
}

/// Discord rejects the whole message if a link is too long or has a host without a dot. Such a link becomes empty.
std::string discordLink(std::string_view url)
{
    constexpr std::size_t maxLength = 2'048;
    return std::string(url.size() <= maxLength && QUrl(fromUtf8(url)).host().contains(u'.') ? url : "");
}

ServiceRequests discordRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxTitleLength = 256;
    std::string body;
    JsonWriter json(body);
    const std::string text = message.truncatedText();
    const bool isInEmbed = message.settings.isOn("use_embed_description");
    json.beginObject().member("content", isInEmbed ? std::string() : text);
    if (!message.settings.isOn("use_discord_username"))
        json.member("username", senderName);
    writeText(json, "avatar_url", discordLink(message.rendered("avatar_url")));
    if (message.settings.text("message") == defaultMessageTemplate) // with the default template, an @everyone can only come from a label
        json.rawMember("allowed_mentions", R"({"parse":[]})");
    json.key("embeds").beginArray().beginObject().member("type", "rich").member("title", truncateToLength(message.title(), maxTitleLength));
    writeText(json, "url", discordLink(message.link()));
    json.member("color", fromUtf8(message.colour().substr(1)).toInt(nullptr, 16));
    if (isInEmbed)
        json.member("description", text);
    if (!message.image.empty())
        json.rawMember("image", R"({"url":"attachment://panel.png"})");
    json.key("footer").beginObject().member("text", senderName).endObject().endObject().endArray().endObject();
    if (!message.image.empty())
        return {imagePost(confirmingDiscordUrl(message.url()), {{"payload_json", body}}, "files[0]", message.image)};
    return {jsonPost(confirmingDiscordUrl(message.url()), std::move(body))};
}

} // namespace

IntegrationType discordIntegration()
{
    return {
        .type = "discord",
        .name = "Discord",
        .description = userText("integrationTypes.discord", u"Sends notifications to a Discord channel"_s),
        .options = discordOptions(),
        .titleOption = "title",
        .messageOption = "message",
        .maxLength = 2'000,
        .escape = always<escapedLinks>,
        .uploadsImage = always<true>,
        .requests = discordRequests,
        .import = {{"discord"}, {{"webhook_url", "url"}, {"title"}, {"message"}, {"avatar_url"}}},
        .terraformNames = {{"use_embed_description", ""}},
    };
}

} // namespace mdash
