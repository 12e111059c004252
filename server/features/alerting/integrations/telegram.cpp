#include "features/alerting/integrations/servicerequests.h"

#include "base/percentencoding.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

namespace {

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

} // namespace

ServiceRequests telegramRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxTextLength = 4'096, maxCaptionLength = 1'024;
    const IntegrationSettings &settings = message.settings;
    const std::string mode = settings.text("parse_mode");
    const QString text = fromUtf8(message.text());
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("chat_id", settings.text("chatid"));
    if (mode == "None")
        json.member("text", truncateToLength(message.text(), maxTextLength));
    else if (text.size() > maxTextLength || message.receipt == telegramNeedsPlainText) // truncated markup would be rejected
        json.member("text", truncateToLength(withoutMarkup(text, mode == "HTML").toStdString(), maxTextLength));
    else
        json.member("text", text).member("parse_mode", mode);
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
        fields && !message.image.empty() && text.size() <= maxCaptionLength)
        return {imagePost(bot + "/sendPhoto", *fields, "photo", message.image)};
    return {jsonPost(bot + "/sendMessage", std::move(body))};
}

void readTelegramResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    const bool isMarkupWrong = result.json["description"].string().find("parse entities") != std::string_view::npos;
    if (isMarkupWrong && result.message.receipt != telegramNeedsPlainText)
        outcome = {{.result = DeliveryResult::NotDelivered}, std::string(telegramNeedsPlainText)};
    else if (outcome.report.result == DeliveryResult::Delivered && !result.json["ok"].boolean(true))
        outcome.report.result = result.json["error_code"].integer() == 429 ? DeliveryResult::NotDelivered : DeliveryResult::Rejected;
}

} // namespace mdash
