#include "features/alerting/integrations/servicerequests.h"

#include "base/asciitext.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

ServiceRequests victorOpsRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxNameLength = 1'024;
    constexpr std::string_view messageTypes[] = {"WARNING", "INFO", "ACKNOWLEDGEMENT", "RECOVERY"};
    const std::string wanted = lowered(message.rendered("messageType"));
    const auto *known = std::ranges::find(messageTypes, wanted, lowered);
    const std::string_view whileFiring = known == std::end(messageTypes) ? "CRITICAL" : *known;
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("message_type", message.isFiring() ? whileFiring : "RECOVERY").member("entity_id", message.incidentKey());
    json.member("entity_display_name", truncateToLength(message.title(), maxNameLength));
    json.member("state_message", message.truncatedText()).member("timestamp", epochMillisOf(message.claim.decidedAt) / 1'000);
    if (const std::string url = message.imageUrl(); !url.empty())
        json.member("image_url", url);
    json.member("monitoring_tool", senderName).member("alert_url", message.link()).endObject();
    return {jsonPost(message.url(), std::move(body))};
}

void readVictorOpsResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    if (outcome.report.result == DeliveryResult::Delivered && result.json["result"].string() == "failure")
        outcome.report.result = DeliveryResult::Rejected;
}

} // namespace mdash
