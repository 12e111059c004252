#include "features/alerting/integrations/servicerequests.h"

#include "api/jsonmembers.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

namespace {

constexpr std::string_view slackNeedsNewPost = "{}"; // a receipt value

struct SlackPost
{
    std::string channel, ts;
};

/// The post that @p message replaces. It must have the same recipient, and one of the alerts must have fired continuously since it was
/// posted.
std::optional<SlackPost> editedSlackPost(const OutgoingNotification &message)
{
    const auto document = JsonDocument::parse(message.receipt);
    if (!document || !message.settings.isOn("editInPlace") || !message.settings.isSet("token"))
        return std::nullopt;
    const JsonValue receipt = document->root();
    const bool shouldContinue = std::ranges::any_of(message.payload()["alerts"].elements(), [&](const JsonValue &alert) {
        return alert["startsAt"].string() <= receipt["at"].string();
    });
    if (!shouldContinue || receipt["recipient"].string() != message.rendered("recipient"))
        return std::nullopt;
    return SlackPost{std::string(receipt["channel"].string()), std::string(receipt["ts"].string())};
}

std::string slackMentions(const OutgoingNotification &message)
{
    std::string text;
    const auto add = [&](std::string_view kind, std::string_view ids) {
        for (const std::string &id : commaSeparated(ids))
            text.append(text.empty() ? "<" : " <").append(kind).append(escapedAngles(id)).append(">");
    };
    add("!", message.settings.text("mentionChannel"));
    add("!subteam^", message.rendered("mentionGroups"));
    add("@", message.rendered("mentionUsers"));
    return text;
}

/// Links to the rule if all alerts belong to the same one.
std::string slackTitleLink(const OutgoingNotification &message)
{
    const std::vector<JsonValue> alerts = message.payload()["alerts"].elements();
    const std::string_view first = alerts.empty() ? "" : alerts.front()["generatorURL"].string();
    const bool isShared = std::ranges::all_of(alerts, [&](const JsonValue &alert) { return alert["generatorURL"].string() == first; });
    return isShared && isHttpUrl(first) ? std::string(first) : message.link();
}

void writeSlackAttachment(JsonWriter &json, const OutgoingNotification &message)
{
    constexpr qsizetype maxTitleLength = 1'024, maxFooterLength = 300;
    const std::string title = truncateToLength(escapedAngles(message.title()), maxTitleLength);
    json.beginObject().member("color", message.rendered("color").empty() ? message.colour() : message.rendered("color"));
    writeText(json, "pretext", slackMentions(message));
    json.member("title", title).member("fallback", title).member("title_link", slackTitleLink(message));
    json.member("text", message.truncatedText()).rawMember("mrkdwn_in", R"(["pretext","text"])");
    writeText(json, "image_url", message.imageUrl());
    const std::string_view footer = message.rendered("footer");
    json.member("footer", truncateToLength(footer.empty() ? senderName : footer, maxFooterLength))
        .member("ts", epochMillisOf(message.claim.decidedAt) / 1'000)
        .endObject();
}

} // namespace

ServiceRequests slackRequests(const OutgoingNotification &message)
{
    const IntegrationSettings &settings = message.settings;
    EgressRequest request = jsonPost(settings.text(settings.isSet("url") ? "url" : "endpointUrl"), {});
    JsonWriter json(request.body);
    json.beginObject();
    if (const auto edited = editedSlackPost(message)) {
        const std::size_t slash = request.url.rfind('/');
        const bool hasPath = slash > request.url.find('/') + 1;
        request.url = (hasPath ? request.url.substr(0, slash) : request.url) + "/chat.update";
        json.member("channel", edited->channel).member("ts", edited->ts);
    } else {
        writeText(json, "channel", std::string(message.rendered("recipient")));
        for (const char *name : {"username", "icon_emoji", "icon_url"})
            writeText(json, name, std::string(message.rendered(name)));
    }
    writeSlackAttachment(json.key("attachments").beginArray(), message);
    json.endArray().endObject();
    if (settings.isSet("token"))
        request.headers = {{"Content-Type", "application/json; charset=utf-8"}, {"Authorization", "Bearer " + settings.text("token")}};
    return {std::move(request)};
}

void readSlackResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    using enum DeliveryResult;
    const OutgoingNotification &message = result.message;
    if (outcome.report.result != Delivered)
        return;
    if (const std::string_view text = trimmed(result.body); !result.json.isObject()) { // the response of a webhook
        outcome.report.result = text == "ok" || text.empty() ? Delivered : Rejected;
        return;
    }
    const std::string_view error = result.json["error"].string();
    if (result.json["ok"].boolean(true) && result.json["success"].boolean(true)) { // Rocket.Chat returns `success`
        if (!message.isFiring() || !message.settings.isOn("editInPlace") || result.json["ts"].string().empty())
            return;
        JsonWriter json(outcome.receipt);
        json.beginObject().member("channel", result.json["channel"].string()).member("ts", result.json["ts"].string());
        json.member("recipient", message.rendered("recipient"))
            .member("at", formatTimestamp(epochMillisOf(message.claim.decidedAt)))
            .endObject();
    } else if (error == "ratelimited" || error == "rate_limited" || error == "service_unavailable" || error == "request_timeout") {
        outcome.report.result = NotDelivered;
    } else if (error == "internal_error" || error == "fatal_error") { // the request may have partly succeeded
        outcome.report.result = Ambiguous;
    } else if (editedSlackPost(message)) { // the post was deleted or is too old to edit
        outcome = {{.result = NotDelivered}, std::string(slackNeedsNewPost)};
    } else {
        outcome.report.result = Rejected;
    }
}

} // namespace mdash
