#include "features/alerting/integrations/servicerequests.h"

#include "features/alerting/integrations/servicetext.h"

namespace mdash {

ServiceRequests teamsRequests(const OutgoingNotification &message)
{
    constexpr std::size_t bytesOfTitle = 600, bytesOfText = 11'000; // the total limit is 28 KB, which Teams counts in UTF-16
    std::string body;
    JsonWriter json(body);
    const auto block = [&json](std::string_view text, std::size_t limit) -> JsonWriter & {
        return json.beginObject().member("type", "TextBlock").member("text", truncateToBytes(text, limit)).member("wrap", true);
    };
    json.beginObject().member("type", "message").member("summary", truncateToBytes(message.title(), bytesOfTitle));
    json.key("attachments").beginArray().beginObject().member("contentType", "application/vnd.microsoft.card.adaptive");
    json.key("content").beginObject().member("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
    json.member("type", "AdaptiveCard").member("version", "1.4").rawMember("msteams", R"({"width":"Full"})").key("body").beginArray();
    block(escapedLinks(message.title()), bytesOfTitle).member("size", "large").member("weight", "bolder");
    json.member("color", message.isFiring() ? "attention" : "good").endObject();
    if (const std::string_view section = message.rendered("sectiontitle"); !section.empty())
        block(section, bytesOfTitle).member("weight", "bolder").endObject();
    block(message.text(), bytesOfText).endObject();
    if (const std::string url = message.imageUrl(); !url.empty())
        json.beginObject().member("type", "Image").member("url", url).endObject();
    json.endArray().key("actions").beginArray();
    json.beginObject().member("type", "Action.OpenUrl").member("title", "Show alerts").member("url", message.link()).endObject();
    json.endArray().endObject().endObject().endArray().endObject();
    return {jsonPost(message.url(), std::move(body))};
}

/// Connectors return 200 and report the real status in the response text.
void readTeamsResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    using enum DeliveryResult;
    const auto contains = [&](std::string_view words) { return result.body.find(words) != std::string_view::npos; };
    if (outcome.report.result == Delivered && (contains("HTTP error") || contains("delivery failed")))
        outcome.report.result = contains("HTTP error 429") ? NotDelivered : contains("HTTP error 4") ? Rejected : Ambiguous;
}

} // namespace mdash
