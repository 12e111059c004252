#include "api/codec/jsonmembers.h"
#include "base/timestamp.h"
#include "features/alerting/integrations/attachments.h"
#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> slackOptions()
{
    using enum IntegrationOption::Kind;
    return {
        secretOption({"url", Url, userText("integrationOptions.webhookUrl", u"Webhook URL"_s), "",
                      userText("integrationOptions.slackUrlHelp", u"Set either this URL, or a token and a recipient."_s)}),
        secretOption({"token", Text, userText("integrationOptions.token", u"Token"_s)}),
        {"recipient", Template, userText("integrationOptions.recipient", u"Recipient"_s), "",
         userText("integrationOptions.slackRecipientHelp", u"A channel or user, by name or ID."_s)},
        {"editInPlace", Switch, userText("integrationOptions.editMessage", u"Edit the message when the group changes"_s), "",
         userText("integrationOptions.needsToken", u"Requires a token."_s)},
        {"replyInThread", Switch, userText("integrationOptions.replyInThread", u"Post updates in the thread of the first message"_s), "",
         userText("integrationOptions.needsToken", u"Requires a token."_s)},
        titleOption(),
        {"title_link", Template, userText("integrationOptions.titleLink", u"Title link"_s)},
        {"pretext", Template, userText("integrationOptions.pretext", u"Text above the message"_s)},
        {"text", LongTemplate, userText("integrationOptions.text", u"Text"_s), defaultMessageTemplate},
        fieldsOption(),
        shortFieldsOption(),
        buttonsOption(),
        {"color", Template, userText("integrationOptions.colour", u"Colour"_s)},
        {"footer", Template, u"Footer"_s, R"({{ template "slack.default.footer" . }})"},
        omissibleOption({"username", Template, userText("integrationOptions.username", u"Username"_s), "Metrics Dashboard"}),
        {"icon_emoji", Template, userText("integrationOptions.iconEmoji", u"Icon emoji"_s)},
        {"icon_url", Template, userText("integrationOptions.iconUrl", u"Icon URL"_s)},
        {"mentionUsers", Template, userText("integrationOptions.mentionUsers", u"Mention users"_s), "",
         userText("integrationOptions.idsHelp", u"IDs, separated by commas."_s)},
        {"mentionGroups", Template, userText("integrationOptions.mentionGroups", u"Mention groups"_s), "",
         userText("integrationOptions.idsHelp", u"IDs, separated by commas."_s)},
        {"mentionChannel", Choice, userText("integrationOptions.mentionChannel", u"Mention the channel"_s), "", {}, "here channel"},
        {"endpointUrl", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://slack.com/api/chat.postMessage"},
    };
}

UserText slackProblem(const IntegrationSettings &settings)
{
    return settings.isPresent("url") || (settings.isPresent("token") && settings.isSet("recipient"))
               ? UserText()
               : userText("integrations.slackTargetMissing", u"expected a Slack webhook URL, or a token and a recipient"_s);
}

Result<void> checkSlackSettings(const IntegrationSettings &settings, bool isChanged)
{
    if (settings.isPresent("token"))
        return {};
    if (!settings.isPresent("url"))
        return fail(ErrorCode::InvalidInput, slackProblem(settings));
    if (isChanged && settings.isOn("editInPlace"))
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"editInPlace"_s,
                              userText("routing.editNeedsToken", u"expected a token, because a webhook cannot edit its messages"_s)));
    if (isChanged && settings.isOn("replyInThread"))
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"replyInThread"_s,
                              userText("routing.threadNeedsToken", u"expected a token, because a webhook cannot reply to its messages"_s)));
    return {};
}

Result<void> adaptSlackImport(ReceiverImport::Texts &settings)
{
    if (settings.contains(u"token"_s) && settings.value(u"url"_s).endsWith("chat.postMessage"_L1))
        settings.insert(u"endpointUrl"_s, settings.take(u"url"_s));
    if (settings.contains(u"url"_s))
        settings.remove(u"token"_s);
    return {};
}

constexpr std::string_view slackNeedsNewPost = "{}"; // a receipt value

struct SlackPost
{
    std::string channel, ts;
};

EarlierReceipt slackReceipt(const IntegrationSettings &settings)
{
    return settings.isOn("replyInThread") ? EarlierReceipt::Always
           : settings.isOn("editInPlace") ? EarlierReceipt::UnlessReminder
                                          : EarlierReceipt::None;
}

/// The post that @p message replaces or replies to. It must have the same recipient, and one of the alerts must have fired continuously
/// since it was posted.
std::optional<SlackPost> firstSlackPost(const OutgoingNotification &message)
{
    const auto document = JsonDocument::parse(message.receipt);
    if (!document || slackReceipt(message.settings) == EarlierReceipt::None || !message.settings.isSet("token"))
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

/// By default, links to the rule if all alerts belong to the same one.
std::string slackTitleLink(const OutgoingNotification &message)
{
    if (const std::string_view own = message.rendered("title_link"); !own.empty())
        return std::string(own);
    const std::vector<JsonValue> alerts = message.payload()["alerts"].elements();
    const std::string_view first = alerts.empty() ? "" : alerts.front()["generatorURL"].string();
    const bool isShared = std::ranges::all_of(alerts, [&](const JsonValue &alert) {
        return alert["generatorURL"].string() == first && alert["annotations"]["grafana_state_reason"].string() != "RuleDeleted";
    });
    return isShared && isHttpUrl(first) ? std::string(first) : message.link();
}

void writeSlackAttachment(JsonWriter &json, const OutgoingNotification &message)
{
    constexpr qsizetype maxTitleLength = 1'024, maxFooterLength = 300;
    const std::string title = truncateToLength(escapedAngles(message.title()), maxTitleLength);
    json.beginObject().member("color", message.rendered("color").empty() ? message.colour() : message.rendered("color"));
    writeText(json, "pretext", std::string(trimmed(slackMentions(message) + ' ' + std::string(message.rendered("pretext")))));
    json.member("title", title).member("fallback", title).member("title_link", slackTitleLink(message));
    json.member("text", message.truncatedText()).rawMember("mrkdwn_in", R"(["pretext","text"])");
    writeText(json, "image_url", message.imageUrl());
    writeAttachmentFields(json, message.renderedJson("fields").elements(), message.settings.isOn("short_fields"));
    writeAttachmentButtons(json, message.renderedJson("actions").elements());
    const std::string_view footer = message.rendered("footer");
    json.member("footer", truncateToLength(footer.empty() ? senderName : footer, maxFooterLength))
        .member("ts", epochMillisOf(message.claim.decidedAt) / 1'000)
        .endObject();
}

EgressRequest slackRequest(const OutgoingNotification &message, bool mayEdit)
{
    const IntegrationSettings &settings = message.settings;
    EgressRequest request = jsonPost(settings.text(settings.isSet("url") ? "url" : "endpointUrl"), {});
    JsonWriter json(request.body);
    json.beginObject();
    const auto first = firstSlackPost(message);
    if (first && mayEdit) {
        const std::size_t slash = request.url.rfind('/');
        const bool hasPath = slash > request.url.find('/') + 1;
        request.url = (hasPath ? request.url.substr(0, slash) : request.url) + "/chat.update";
        json.member("channel", first->channel).member("ts", first->ts);
    } else {
        writeText(json, "channel", first ? first->channel : std::string(message.rendered("recipient")));
        writeText(json, "thread_ts", first ? first->ts : std::string());
        for (const char *name : {"username", "icon_emoji", "icon_url"})
            writeText(json, name, std::string(message.rendered(name)));
    }
    writeSlackAttachment(json.key("attachments").beginArray(), message);
    json.endArray().endObject();
    if (settings.isSet("token"))
        request.headers = {{"Content-Type", "application/json; charset=utf-8"}, {"Authorization", "Bearer " + settings.text("token")}};
    return request;
}

void readSlackPostResponse(const ServiceResponse &result, SendOutcome &outcome)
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
        if (!message.isFiring() || slackReceipt(message.settings) == EarlierReceipt::None || result.json["ts"].string().empty())
            return;
        JsonWriter json(outcome.receipt);
        const SlackPost post = firstSlackPost(message).value_or(
            SlackPost{std::string(result.json["channel"].string()), std::string(result.json["ts"].string())});
        json.beginObject().member("channel", post.channel).member("ts", post.ts);
        json.member("recipient", message.rendered("recipient"))
            .member("at", formatTimestamp(epochMillisOf(message.claim.decidedAt)))
            .endObject();
    } else if (error == "ratelimited" || error == "rate_limited" || error == "service_unavailable" || error == "request_timeout" ||
               error == "team_added_to_org" || error == "org_login_required") {
        outcome.report.result = NotDelivered;
    } else if (error == "internal_error" || error == "fatal_error") { // the request may have partly succeeded
        outcome.report.result = Ambiguous;
    } else if (firstSlackPost(message)) { // the post was deleted or is too old to edit
        outcome = {{.result = NotDelivered}, std::string(slackNeedsNewPost)};
    } else {
        outcome.report.result = Rejected;
    }
}

ServiceRequests slackRequests(const OutgoingNotification &message)
{
    return {slackRequest(message, message.settings.isOn("editInPlace"))};
}

/// The edit comes before the reply, because it can be repeated without harm.
void readSlackResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    const OutgoingNotification &message = result.message;
    readSlackPostResponse(result, outcome);
    if (isAccepted(outcome) && message.settings.isOn("editInPlace") && message.settings.isOn("replyInThread") && firstSlackPost(message))
        outcome.followUp = nextRequest(message, slackRequest(message, false), readSlackPostResponse);
}

} // namespace

IntegrationType slackIntegration()
{
    return {
        .type = "slack",
        .name = "Slack",
        .description = userText("integrationTypes.slack", u"Sends notifications to a Slack channel"_s),
        .options = slackOptions(),
        .check = checkSlackSettings,
        .problem = slackProblem,
        .titleOption = "title",
        .messageOption = "text",
        .maxLength = 8'000,
        .escape = always<escapedAngles>,
        .earlierReceipt = slackReceipt,
        .requests = slackRequests,
        .readResponse = readSlackResponse,
        .import = {{"slack"},
                   {{"api_url", "url"},
                    {"app_url", "endpointUrl"},
                    {"app_token", "token"},
                    {"http_config.bearer_token", "token"},
                    {"http_config.authorization.credentials", "token"},
                    {"channel", "recipient"},
                    {"title"},
                    {"text"},
                    {"color"},
                    {"footer"},
                    {"username"},
                    {"icon_emoji"},
                    {"icon_url"},
                    {"update_message", "editInPlace"},
                    {"post_updates_to_thread", "replyInThread"},
                    {"title_link"},
                    {"pretext"},
                    {"fields"},
                    {"short_fields"},
                    {"actions"}},
                   false,
                   adaptSlackImport},
        .terraformNames = {{"footer", ""},
                           {"replyInThread", ""},
                           {"editInPlace", ""},
                           {"title_link", ""},
                           {"pretext", ""},
                           {"fields", ""},
                           {"short_fields", ""},
                           {"actions", ""}},
    };
}

} // namespace mdash
