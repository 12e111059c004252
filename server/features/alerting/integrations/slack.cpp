#include "features/alerting/integrations/servicerequests.h"

#include "api/jsonmembers.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/servicetext.h"

namespace mdash {

namespace {

constexpr std::string_view slackPostsAnew = "{}"; // as a receipt

struct SlackPost
{
    std::string channel, ts;
};

/// The post that @p message is to replace: one for the same recipient, since which one of its alerts has fired without a break.
std::optional<SlackPost> editedSlackPost(const OutgoingMessage &message)
{
    const auto document = JsonDocument::parse(message.receipt);
    if (!document || !message.settings.isOn("editInPlace") || !message.settings.isSet("token"))
        return std::nullopt;
    const JsonValue receipt = document->root();
    const bool goesOn = std::ranges::any_of(message.payload()["alerts"].elements(),
                                            [&](const JsonValue &alert) { return alert["startsAt"].string() <= receipt["at"].string(); });
    if (!goesOn || receipt["recipient"].string() != message.rendered("recipient"))
        return std::nullopt;
    return SlackPost{std::string(receipt["channel"].string()), std::string(receipt["ts"].string())};
}

std::string slackMentions(const OutgoingMessage &message)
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

/// The rule, if all alerts are of one.
std::string slackTitleLink(const OutgoingMessage &message)
{
    const std::vector<JsonValue> alerts = message.payload()["alerts"].elements();
    const std::string_view first = alerts.empty() ? "" : alerts.front()["generatorURL"].string();
    const bool isShared = std::ranges::all_of(alerts, [&](const JsonValue &alert) { return alert["generatorURL"].string() == first; });
    return isShared && isWebAddress(first) ? std::string(first) : message.link();
}

void writeSlackAttachment(JsonWriter &json, const OutgoingMessage &message)
{
    constexpr qsizetype mostOfTitle = 1'024, mostOfText = 8'000, mostOfFooter = 300;
    const std::string title = cutToLength(escapedAngles(message.title()), mostOfTitle);
    json.beginObject().member("color", message.rendered("color").empty() ? message.colour() : message.rendered("color"));
    writeText(json, "pretext", slackMentions(message));
    json.member("title", title).member("fallback", title).member("title_link", slackTitleLink(message));
    json.member("text", cutToLength(message.text(), mostOfText)).rawMember("mrkdwn_in", R"(["pretext","text"])");
    writeText(json, "image_url", message.imageUrl());
    const std::string_view footer = message.rendered("footer");
    json.member("footer", cutToLength(footer.empty() ? senderName : footer, mostOfFooter))
        .member("ts", message.claim.decidedAt / 1'000)
        .endObject();
}

} // namespace

ServiceRequests slackRequests(const OutgoingMessage &message)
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

void readSlackAnswer(const ServiceAnswer &answer, SendOutcome &outcome)
{
    using enum DeliveryResult;
    const OutgoingMessage &message = answer.message;
    if (outcome.report.result != Delivered)
        return;
    if (const std::string_view text = trimmed(answer.body); !answer.json.isObject()) { // of a webhook
        outcome.report.result = text == "ok" || text.empty() ? Delivered : Rejected;
        return;
    }
    const std::string_view error = answer.json["error"].string();
    if (answer.json["ok"].boolean(true)) {
        if (!message.isFiring() || !message.settings.isOn("editInPlace") || answer.json["ts"].string().empty())
            return;
        JsonWriter json(outcome.receipt);
        json.beginObject().member("channel", answer.json["channel"].string()).member("ts", answer.json["ts"].string());
        json.member("recipient", message.rendered("recipient")).member("at", formatTimestamp(message.claim.decidedAt)).endObject();
    } else if (error == "ratelimited" || error == "rate_limited" || error == "service_unavailable" || error == "request_timeout") {
        outcome.report.result = NotDelivered;
    } else if (error == "internal_error" || error == "fatal_error") { // part of it may have been done
        outcome.report.result = Unsure;
    } else if (editedSlackPost(message)) { // it was deleted, or is too old
        outcome = {{.result = NotDelivered}, std::string(slackPostsAnew)};
    } else {
        outcome.report.result = Rejected;
    }
}

} // namespace mdash
