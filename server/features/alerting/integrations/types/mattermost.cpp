#include "api/codec/jsonmembers.h"
#include "base/asciitext.h"
#include "features/alerting/integrations/attachments.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> mattermostOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption(secretOption({"webhook_url", Url, userText("integrationOptions.webhookUrl", u"Webhook URL"_s)})),
        {"channel", Template, userText("integrationOptions.channel", u"Channel"_s)},
        titleOption(),
        omissibleOption(
            {"title_link", Template, userText("integrationOptions.titleLink", u"Title link"_s), R"({{ template "__alertmanagerURL" . }})"}),
        omissibleOption({"text", LongTemplate, userText("integrationOptions.text", u"Text"_s), defaultMessageTemplate}),
        {"pretext", Template, userText("integrationOptions.pretext", u"Text above the message"_s)},
        omissibleOption(
            {"fallback", Template, userText("integrationOptions.pushText", u"Text of push notifications"_s), defaultTitleTemplate}),
        fieldsOption(),
        omissibleOption(
            {"color", Template, userText("integrationOptions.colour", u"Colour"_s), R"({{ template "mattermost.default.color" . }})"}),
        {"username", Template, userText("integrationOptions.username", u"Username"_s), senderName},
        {"icon_emoji", Template, userText("integrationOptions.iconEmoji", u"Icon emoji"_s)},
        {"icon_url", Template, userText("integrationOptions.iconUrl", u"Icon URL"_s)},
        {"author_name", Template, userText("integrationOptions.author", u"Author"_s)},
        {"author_link", Template, userText("integrationOptions.authorLink", u"Author link"_s)},
        {"author_icon", Template, userText("integrationOptions.authorIcon", u"Author icon"_s)},
        {"image_url", Template, userText("integrationOptions.imageUrl", u"Image URL"_s)},
        {"thumb_url", Template, userText("integrationOptions.thumbnailUrl", u"Thumbnail URL"_s)},
        {"footer", Template, userText("integrationOptions.footer", u"Footer"_s)},
        {"footer_icon", Template, userText("integrationOptions.footerIcon", u"Footer icon"_s)},
        {"attachments", TemplateJson, userText("integrationOptions.attachments", u"Attachments"_s), "",
         userText("integrationOptions.jsonExample", u"JSON with templates, for example %1"_s, uR"([{"title": "{{ .Status }}"}])"_s),
         "title text fallback color pretext author_name author_link author_icon title_link thumb_url footer footer_icon image_url fields"},
        {"type", Template, userText("integrationOptions.messageType", u"Message type"_s)},
        {"props.card", LongTemplate, userText("integrationOptions.sidebarText", u"Text in the sidebar"_s)},
        {"priority.priority", Template, userText("integrationOptions.priority", u"Priority"_s), "", u"standard, important, urgent"_s,
         "standard important urgent"},
        {"priority.requested_ack", Switch, userText("integrationOptions.requestAck", u"Request an acknowledgement"_s)},
        {"priority.persistent_notifications", Switch, userText("integrationOptions.persistent", u"Repeat urgent notifications"_s)},
    };
}

constexpr std::string_view mattermostRefusesRepetition = "once"; // a receipt value

bool asksMattermostToRepeat(const OutgoingNotification &message)
{
    return lowered(message.rendered("priority.priority")) == "urgent" && message.settings.isOn("priority.persistent_notifications") &&
           message.receipt != mattermostRefusesRepetition;
}

/// Outside a direct message, Mattermost responds with 500 to a repetition that mentions nobody, or too many users.
void readMattermostResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    rejectErrorInSuccess(result, outcome);
    if (result.status == 500 && asksMattermostToRepeat(result.message))
        outcome.receipt = mattermostRefusesRepetition;
}

/// Mattermost rejects an acknowledgement or repetition that the priority does not allow.
void writeMattermostPriority(JsonWriter &json, const OutgoingNotification &message)
{
    const std::string priority = lowered(message.rendered("priority.priority"));
    if (priority.empty())
        return;
    const bool isRaised = priority == "important" || priority == "urgent";
    json.key("priority").beginObject().member("priority", isRaised ? priority : "standard");
    writeFlag(json, "requested_ack", isRaised && message.settings.isOn("priority.requested_ack"));
    writeFlag(json, "persistent_notifications", asksMattermostToRepeat(message));
    json.endObject();
}

/// Writes the members of @p rendered that belong to an attachment, and closes the object.
void endMattermostAttachment(JsonWriter &json, const JsonValue &rendered)
{
    for (const char *name : {"title", "text", "fallback", "color", "pretext", "author_name", "author_link", "author_icon", "title_link",
                             "thumb_url", "footer", "footer_icon", "image_url"})
        writeText(json, name, std::string(rendered[name].string()));
    writeAttachmentFields(json, rendered["fields"].elements(), std::nullopt);
    json.endObject();
}

ServiceRequests mattermostRequests(const OutgoingNotification &message)
{
    EgressRequest request = jsonPost(message.settings.text("webhook_url"), {});
    JsonWriter json(request.body);
    writeRendered(json.beginObject(), message, {"channel", "username", "icon_url", "icon_emoji", "type"});
    writeMattermostPriority(json, message);
    if (const std::string_view card = message.rendered("props.card"); !card.empty())
        json.key("props").beginObject().member("card", card).endObject();
    const std::vector<JsonValue> attachments = message.renderedJson("attachments").elements();
    writeText(json, "text", attachments.empty() ? std::string() : message.truncatedText());
    json.key("attachments").beginArray();
    for (const JsonValue &attachment : attachments)
        endMattermostAttachment(json.beginObject(), attachment);
    if (attachments.empty())
        endMattermostAttachment(json.beginObject().member("title", message.title()).member("text", message.truncatedText()),
                                message.payload()["rendered"]);
    json.endArray().endObject();
    return {std::move(request)};
}

} // namespace

IntegrationType mattermostIntegration()
{
    return {
        .type = "mattermost",
        .name = "Mattermost",
        .description = sendsTo("Mattermost"),
        .options = mattermostOptions(),
        .acceptsImportedNames = true,
        .titleOption = "title",
        .messageOption = "text",
        .maxLength = 16'383,
        .escape = always<escapedForChat>,
        .requests = mattermostRequests,
        .readResponse = readMattermostResponse,
        .import = {{"mattermost"}, {{"webhook_url"}, {"username"}, {"title"}, {"title_link"}, {"text"}, {"fallback"}, {"color"}}},
        .terraformNames = {{"mattermost", ""}},
    };
}

} // namespace mdash
