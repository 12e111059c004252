#include "api/codec/bodyreader.h"
#include "api/codec/jsonmembers.h"
#include "features/alerting/integrations/attachments.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> rocketChatOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"api_url", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://open.rocket.chat/"}),
        requiredOption(secretOption({"token", Text, userText("integrationOptions.token", u"Token"_s)})),
        requiredOption(secretOption({"token_id", Text, userText("integrationOptions.userId", u"User ID"_s)})),
        requiredOption({"channel", Template, userText("integrationOptions.channel", u"Channel"_s)}),
        titleOption(),
        omissibleOption(
            {"title_link", Template, userText("integrationOptions.titleLink", u"Title link"_s), R"({{ template "__alertmanagerURL" . }})"}),
        {"text", LongTemplate, userText("integrationOptions.text", u"Text"_s), defaultMessageTemplate},
        {"message_text", Template, userText("integrationOptions.pretext", u"Text above the message"_s)},
        fieldsOption(),
        shortFieldsOption(),
        buttonsOption(),
        omissibleOption(
            {"color", Template, userText("integrationOptions.colour", u"Colour"_s), "{{ if .Alerts.Firing }}red{{ else }}green{{ end }}"}),
        {"emoji", Template, userText("integrationOptions.iconEmoji", u"Icon emoji"_s)},
        {"icon_url", Template, userText("integrationOptions.iconUrl", u"Icon URL"_s)},
        {"image_url", Template, userText("integrationOptions.imageUrl", u"Image URL"_s)},
        {"thumb_url", Template, userText("integrationOptions.thumbnailUrl", u"Thumbnail URL"_s)},
    };
}

/// Rocket.Chat refuses the whole message for a link that is neither a URL nor the path of an upload.
bool isRocketChatLink(std::string_view link)
{
    return std::ranges::any_of(std::array{"http://", "https://", "data:", "/file-upload/"},
                               [&](const char *start) { return link.starts_with(start); });
}

ServiceRequests rocketChatRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxTitleLength = 1'024;
    const IntegrationSettings &settings = message.settings;
    EgressRequest request = jsonPost(urlWithPath(settings.text("api_url"), "api/v1/chat.postMessage"), {});
    request.headers.emplace_back("X-Auth-Token", settings.text("token"));
    request.headers.emplace_back("X-User-Id", settings.text("token_id"));
    JsonWriter json(request.body);
    writeRendered(json.beginObject(), message, {"channel", "emoji"});
    writeText(json, "avatar", std::string(message.rendered("icon_url")));
    writeText(json, "text", std::string(message.rendered("message_text")));
    json.key("attachments").beginArray().beginObject().member("title", truncateToLength(message.title(), maxTitleLength));
    writeRendered(json.member("text", message.truncatedText()), message, {"color"});
    for (const char *name : {"title_link", "image_url", "thumb_url"}) {
        if (isRocketChatLink(message.rendered(name)))
            json.member(name, message.rendered(name));
    }
    std::vector<JsonValue> fields = message.renderedJson("fields").elements(), buttons = message.renderedJson("actions").elements();
    const auto isEmpty = [](const JsonValue &value) { return asText(value).value_or(QString()).isEmpty(); };
    std::erase_if(fields, [&](const JsonValue &each) { return isEmpty(each["title"]) || isEmpty(each["value"]); }); // they are refused
    std::erase_if(buttons, [&](const JsonValue &each) { return !isEmpty(each["url"]) && !isRocketChatLink(each["url"].string()); });
    writeAttachmentFields(json, fields, settings.isOn("short_fields"));
    writeAttachmentButtons(json, buttons);
    json.endObject().endArray().endObject();
    return {std::move(request)};
}

void readRocketChatResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    requireConfirmation(outcome, result.json["success"].boolean());
}

} // namespace

IntegrationType rocketChatIntegration()
{
    return {
        .type = "rocketchat",
        .name = "Rocket.Chat",
        .description = sendsTo("Rocket.Chat"),
        .options = rocketChatOptions(),
        .acceptsImportedNames = true,
        .toleratedSettings = {"link_names"},
        .titleOption = "title",
        .messageOption = "text",
        .maxLength = 5'000, // the default of Message_MaxAllowedSize
        .escape = always<escapedForChat>,
        .requests = rocketChatRequests,
        .readResponse = readRocketChatResponse,
        .import = {{"rocketchat"},
                   {{"api_url"}, {"token"}, {"token_id"}, {"title"}, {"title_link"}, {"text"}, {"emoji"}, {"icon_url"}},
                   false},
        .terraformNames = {{"rocketchat", ""}},
    };
}

} // namespace mdash
