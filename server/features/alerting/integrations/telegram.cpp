#include "features/alerting/integrations/servicerequests.h"

#include "base/percentencoding.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

namespace {

constexpr std::string_view telegramWantsPlain = "plain"; // as a receipt

/// The parameters of sendMessage as those of sendPhoto.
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

ServiceRequests telegramRequests(const OutgoingMessage &message)
{
    constexpr qsizetype mostOfText = 4'096, mostOfCaption = 1'024;
    const IntegrationSettings &settings = message.settings;
    const std::string mode = settings.text("parse_mode");
    const QString text = fromUtf8(message.text());
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("chat_id", settings.text("chatid"));
    if (mode == "None")
        json.member("text", cutToLength(message.text(), mostOfText));
    else if (text.size() > mostOfText || message.receipt == telegramWantsPlain) // markup that is cut would be refused
        json.member("text", cutToLength(withoutMarkup(text, mode == "HTML").toStdString(), mostOfText));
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
        fields && !message.picture.empty() && text.size() <= mostOfCaption)
        return {picturePost(bot + "/sendPhoto", *fields, "photo", message.picture)};
    return {jsonPost(bot + "/sendMessage", std::move(body))};
}

void readTelegramAnswer(const ServiceAnswer &answer, SendOutcome &outcome)
{
    const bool isMarkupWrong = answer.json["description"].string().find("parse entities") != std::string_view::npos;
    if (isMarkupWrong && answer.message.receipt != telegramWantsPlain)
        outcome = {{.result = DeliveryResult::NotDelivered}, std::string(telegramWantsPlain)};
    else if (outcome.report.result == DeliveryResult::Delivered && !answer.json["ok"].boolean(true))
        outcome.report.result = answer.json["error_code"].integer() == 429 ? DeliveryResult::NotDelivered : DeliveryResult::Rejected;
}

} // namespace mdash
