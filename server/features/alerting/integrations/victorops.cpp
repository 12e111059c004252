#include "features/alerting/integrations/servicerequests.h"

#include "base/asciitext.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

ServiceRequests victorOpsRequests(const OutgoingMessage &message)
{
    constexpr qsizetype mostOfName = 1'024, mostOfMessage = 20'480;
    constexpr std::string_view messageTypes[] = {"WARNING", "INFO", "ACKNOWLEDGEMENT", "RECOVERY"};
    const std::string wanted = lowered(message.rendered("messageType"));
    const auto *known = std::ranges::find(messageTypes, wanted, lowered);
    const std::string_view whileFiring = known == std::end(messageTypes) ? "CRITICAL" : *known;
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("message_type", message.isFiring() ? whileFiring : "RECOVERY").member("entity_id", message.incidentKey());
    json.member("entity_display_name", cutToLength(message.title(), mostOfName));
    json.member("state_message", cutToLength(message.text(), mostOfMessage)).member("timestamp", message.claim.decidedAt / 1'000);
    if (const std::string url = message.imageUrl(); !url.empty())
        json.member("image_url", url);
    json.member("monitoring_tool", senderName).member("alert_url", message.link()).endObject();
    return {jsonPost(message.url(), std::move(body))};
}

void readVictorOpsAnswer(const ServiceAnswer &answer, SendOutcome &outcome)
{
    if (outcome.report.result == DeliveryResult::Delivered && answer.json["result"].string() == "failure")
        outcome.report.result = DeliveryResult::Rejected;
}

} // namespace mdash
