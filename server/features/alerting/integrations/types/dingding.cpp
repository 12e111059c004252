#include "base/percentencoding.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> dingDingOptions()
{
    using enum IntegrationOption::Kind;
    return {
        secretWebhookOption(),
        {"msgType", Template, userText("integrationOptions.messageType", u"Message type"_s), "link", u"link, actionCard"_s,
         "link actionCard"},
        titleOption(),
        messageOption(),
    };
}

ServiceRequests dingDingRequests(const OutgoingNotification &message)
{
    constexpr std::size_t bytesOfTitle = 1'000;
    const bool isCard = message.rendered("msgType") == "actionCard";
    const char *kind = isCard ? "actionCard" : "link";
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("msgtype", kind).key(kind).beginObject();
    json.member("title", truncateToBytes(message.title(), bytesOfTitle)).member("text", message.truncatedText());
    if (isCard)
        json.member("singleTitle", "More");
    json.member(isCard ? "singleURL" : "messageUrl",
                "dingtalk://dingtalkclient/page/link?pc_slide=false&url=" + percentEncode(message.link()));
    json.endObject().endObject();
    return {jsonPost(message.url(), std::move(body))};
}

void readDingDingResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    constexpr qint64 repeatable[] = {-1, 130'101, 410'100, 660'026}; // busy, and three codes for "too fast"
    const qint64 code = result.json["errcode"].integer(1);
    requireConfirmation(outcome, code == 0);
    if (std::ranges::count(repeatable, code) > 0)
        outcome.report.result = DeliveryResult::NotDelivered;
}

} // namespace

IntegrationType dingDingIntegration()
{
    return {
        .type = "dingding",
        .name = "DingDing",
        .description = sendsTo("DingDing"),
        .options = dingDingOptions(),
        .titleOption = "title",
        .messageOption = "message",
        .maxBytes = 18'000, // the whole request may have 20,000
        .escape = always<escapedLinks>,
        .requests = dingDingRequests,
        .readResponse = readDingDingResponse,
        .terraformNames = {{"msgType", "message_type"}},
    };
}

} // namespace mdash
