#include "features/alerting/integrations/servicerequests.h"

#include "base/percentencoding.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

namespace {

constexpr std::string_view telegramWantsPlain = "plain"; // as a receipt

} // namespace

ServiceRequests telegramRequests(const OutgoingMessage &message)
{
    constexpr qsizetype mostOfText = 4'096;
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
    if (settings.isOn("disable_notifications") || settings.isOn("disable_notification"))
        json.member("disable_notification", true);
    if (settings.isOn("protect_content"))
        json.member("protect_content", true);
    json.endObject();
    const std::string path = "/bot" + percentEncode(settings.text("bottoken"), ":") + "/sendMessage";
    return {jsonPost(std::string(trimmed(settings.text("apiUrl"), "/")) + path, std::move(body))};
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
