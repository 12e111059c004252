#include "base/percentencoding.h"
#include "features/alerting/integrations/telegramtext.h"
#include "features/alerting/integrations/typesupport.h"
#include "features/alerting/templates/templatefunctions.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> telegramOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption(secretOption({"bottoken", Text, userText("integrationOptions.botToken", u"Bot token"_s)})),
        requiredOption({"chatid", Text, userText("integrationOptions.chatId", u"Chat ID"_s)}),
        {"message_thread_id", Number, userText("integrationOptions.threadId", u"Thread ID"_s)},
        messageOption(),
        {"parse_mode", Choice, userText("integrationOptions.markup", u"Markup"_s), "HTML", {}, "HTML Markdown MarkdownV2 None"},
        {"escapeValues",
         Choice,
         userText("integrationOptions.escapeHtml", u"Escape values in HTML templates"_s),
         "false",
         {},
         "true false"},
        {"disable_web_page_preview", Switch, userText("integrationOptions.disableLinkPreviews", u"Disable link previews"_s)},
        {"protect_content", Switch, userText("integrationOptions.protectContent", u"Prevent forwarding and saving"_s)},
        {"disable_notifications", Switch, userText("integrationOptions.silent", u"Send silently"_s)},
        {"apiUrl", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://api.telegram.org"},
    };
}

bool isTooLongForTelegram(const IntegrationSettings &settings, std::string_view message)
{
    return telegramLength(fromUtf8(message), settings.text("parse_mode")) > maxTelegramTextLength;
}

IntegrationType::Escape telegramEscape(const IntegrationSettings &settings)
{
    const std::string mode = settings.text("parse_mode");
    return mode == "HTML" ? tmpl::escapedHtml : mode == "Markdown" ? escapedMarkdown : mode == "MarkdownV2" ? escapedMarkdownV2 : nullptr;
}

bool escapesTelegramValues(const IntegrationSettings &settings)
{
    return settings.text("parse_mode") == "HTML" && settings.isOn("escapeValues");
}

Result<void> adaptTelegramImport(ReceiverImport::Texts &settings)
{
    if (settings.value(u"parse_mode"_s, u"HTML"_s).isEmpty())
        settings.insert(u"parse_mode"_s, u"None"_s);
    settings.insert(u"escapeValues"_s, u"true"_s);
    return {};
}

constexpr std::string_view telegramNeedsPlainText = "plain"; // a receipt value

/// Converts the parameters of sendMessage to those of sendPhoto.
SettingPairs telegramPhotoFields(const JsonDocument &body)
{
    SettingPairs fields;
    for (const auto &[name, value] : body.root().members()) {
        if (name != "link_preview_options")
            fields.emplace_back(name == "text" ? "caption" : name, value.isString() ? std::string(value.string()) : value.json());
    }
    return fields;
}

/// Returns the length that Telegram counts.
qsizetype writeTelegramText(JsonWriter &json, const OutgoingNotification &message)
{
    const std::string mode = message.settings.text("parse_mode");
    const bool isHtml = mode == "HTML";
    const QString text = fromUtf8(message.text());
    const qsizetype length = telegramLength(text, mode);
    const bool isCutMarkdown = !isHtml && length > maxTelegramTextLength; // it would be rejected
    if (mode == "None" || isCutMarkdown || message.receipt == telegramNeedsPlainText) {
        const QString plain = mode == "None" ? text : withoutMarkup(text, isHtml);
        json.member("text", truncateToLength(plain.toStdString(), maxTelegramTextLength));
        return plain.size();
    }
    json.member("text", isHtml ? truncateTelegramHtml(text) : text).member("parse_mode", mode);
    return length;
}

EgressRequest telegramRequestTo(const std::string &chatId, const OutgoingNotification &message)
{
    constexpr qsizetype maxCaptionLength = 1'024;
    const IntegrationSettings &settings = message.settings;
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("chat_id", chatId);
    const qsizetype length = writeTelegramText(json, message);
    if (const qint64 thread = settings.number("message_thread_id"); thread != 0)
        json.member("message_thread_id", thread);
    if (settings.isOn("disable_web_page_preview"))
        json.rawMember("link_preview_options", R"({"is_disabled":true})");
    else if (const std::string url = message.imageUrl(); !url.empty())
        json.key("link_preview_options").beginObject().member("url", url).endObject();
    if (settings.isOn("disable_notifications") || settings.isOn("disable_notification"))
        json.member("disable_notification", true);
    if (settings.isOn("protect_content"))
        json.member("protect_content", true);
    json.endObject();
    const std::string bot = std::string(trimmed(settings.text("apiUrl"), "/")) + "/bot" + percentEncode(settings.text("bottoken"), ":");
    if (const auto fields = JsonDocument::parse(body).map(telegramPhotoFields);
        fields && !message.image.empty() && length <= maxCaptionLength)
        return imagePost(bot + "/sendPhoto", *fields, "photo", message.image);
    return jsonPost(bot + "/sendMessage", std::move(body));
}

/// A group gets a new ID when it becomes a supergroup.
FollowUpRequest requestToMigratedChat(const std::string &chatId, const OutgoingNotification &message)
{
    const auto outcomeOf = [&message, chatId](const Result<EgressResponse> &response) {
        SendOutcome outcome = serviceOutcome(message, response, true);
        outcome.followUp.reset(); // a supergroup does not migrate again
        if (outcome.report.result == DeliveryResult::Delivered)
            outcome.report.detail =
                userText("integrations.chatMigrated", u"the group has become a supergroup: change the chat ID to %1"_s, chatId);
        return outcome;
    };
    return {.request = telegramRequestTo(chatId, message), .outcomeOf = outcomeOf};
}

ServiceRequests telegramRequests(const OutgoingNotification &message)
{
    return {telegramRequestTo(message.settings.text("chatid"), message)};
}

void readTelegramResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    const QString description = result.json["description"].text().toLower();
    const bool isMarkupWrong = description.contains("entities"_L1) || description.contains("too long"_L1);
    if (const qint64 chatId = result.json["parameters"]["migrate_to_chat_id"].integer(); chatId != 0)
        outcome = {.report = {.result = DeliveryResult::Rejected},
                   .followUp = requestToMigratedChat(std::to_string(chatId), result.message)};
    else if (isMarkupWrong && result.message.receipt != telegramNeedsPlainText)
        outcome = {{.result = DeliveryResult::NotDelivered}, std::string(telegramNeedsPlainText)};
    else if (outcome.report.result == DeliveryResult::Delivered && !result.json["ok"].boolean(true))
        outcome.report.result = result.json["error_code"].integer() == 429 ? DeliveryResult::NotDelivered : DeliveryResult::Rejected;
}

} // namespace

IntegrationType telegramIntegration()
{
    return {
        .type = "telegram",
        .name = "Telegram",
        .description = userText("integrationTypes.telegram", u"Sends notifications to a Telegram chat"_s),
        .options = telegramOptions(),
        .toleratedSettings = {"disable_notification"},
        .messageOption = "message",
        .isTooLong = isTooLongForTelegram,
        .escape = telegramEscape,
        .escapesValues = escapesTelegramValues,
        .uploadsImage = always<true>,
        .requests = telegramRequests,
        .readResponse = readTelegramResponse,
        .import = {{"telegram"},
                   {{"bot_token", "bottoken"},
                    {"chat_id", "chatid"},
                    {"api_url", "apiUrl"},
                    {"message"},
                    {"parse_mode"},
                    {"disable_notifications"},
                    {"message_thread_id"}},
                   true,
                   adaptTelegramImport},
        .terraformNames = {{"apiUrl", ""}, {"bottoken", "token"}, {"chatid", "chat_id"}, {"escapeValues", ""}},
    };
}

} // namespace mdash
