#include "features/alerting/integrations/outgoingmessage.h"

namespace mdash {

OutgoingMessage::OutgoingMessage(ClaimedMessage message, const Integration &integration)
    : claim(std::move(message)), settings(integration), m_payload(JsonDocument::parse(claim.payload))
{}

SettingPairs OutgoingMessage::renderedPairs(std::string_view setting) const
{
    SettingPairs pairs;
    for (const JsonValue &each : payload()["rendered"][setting].elements()) {
        if (const std::vector<JsonValue> pair = each.elements(); pair.size() == 2)
            pairs.emplace_back(pair[0].string(), pair[1].string());
    }
    return pairs;
}

std::string OutgoingMessage::notes() const
{
    std::string line;
    for (const JsonValue &note : payload()["notes"].elements())
        line.append(line.empty() ? "" : " ").append(note.string());
    return line;
}

std::string OutgoingMessage::link() const
{
    return std::string(payload()["externalURL"].string()) + "alerting/list?orgId=" + std::to_string(claim.orgId.value);
}

EgressRequest jsonPost(std::string url, std::string body)
{
    return {.method = "POST",
            .url = std::move(url),
            .headers = {{"Content-Type", "application/json"}},
            .body = std::move(body),
            .server = "The receiver",
            .maxBody = 256u << 10}; // Slack repeats the message
}

} // namespace mdash
