#include "api/codec/jsonmembers.h"
#include "base/asciitext.h"
#include "base/percentencoding.h"
#include "base/try.h"
#include "features/alerting/integrations/typesupport.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> opsgenieOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption(secretOption({"apiKey", Text, userText("integrationOptions.apiKey", u"API key"_s)})),
        {"apiUrl", UrlTemplate, userText("integrationOptions.apiUrl", u"API URL"_s), "https://api.opsgenie.com/v2/alerts"},
        {"message", Template, userText("integrationOptions.message", u"Message"_s), defaultTitleTemplate},
        descriptionOption(),
        {"autoClose", Switch, userText("integrationOptions.autoClose", u"Close the alert when it resolves"_s), "true"},
        {"priority", Template, userText("integrationOptions.priority", u"Priority"_s), "",
         userText("integrationOptions.opsgeniePriorityHelp", u"P1 to P5."_s), "P1 P2 P3 P4 P5"},
        {"overridePriority", Switch, userText("integrationOptions.overridePriority", u"Override the priority with the label og_priority"_s),
         "true"},
        {"sendTagsAs", Choice, userText("integrationOptions.sendLabelsAs", u"Send labels as"_s), "tags", {}, "tags details both"},
        {"responders", TemplatePairs, userText("integrationOptions.responders", u"Responders"_s), "",
         userText("integrationOptions.respondersHelp",
                  u"One per line, such as team: ops. The types are team, user, escalation and schedule."_s)},
        incidentKeyOption(),
        matchReOption(),
    };
}

Result<void> checkOpsgenieResponders(const IntegrationSettings &settings, bool isChanged)
{
    for (const auto &[kind, name] : isChanged ? settings.pairs("responders") : SettingPairs()) {
        const std::string type = kind.ends_with(" id") ? kind.substr(0, kind.size() - 3) : kind;
        TRY(checkSettingWord("responders.type", type, "team teams user escalation schedule"));
        if (name.empty())
            return invalidSetting("responders", userText("expected.responder", u"an id, a name or a username"_s), name);
    }
    return {};
}

Result<void> adaptOpsgenieImport(ReceiverImport::Texts &settings)
{
    if (settings.contains(u"apiUrl"_s))
        settings.insert(u"apiUrl"_s, fromUtf8(urlWithPath(settings.value(u"apiUrl"_s).toStdString(), "v2/alerts")));
    settings.insert(u"sendTagsAs"_s, u"details"_s);
    return {};
}

void writeOpsgenieLabels(JsonWriter &json, const OutgoingNotification &message)
{
    constexpr std::size_t maxTags = 20, maxDetailsLength = 8'000;
    constexpr qsizetype maxTagLength = 50;
    const std::string way = message.settings.text("sendTagsAs");
    const std::vector<JsonMember> labels = message.payload()["commonLabels"].members();
    json.key("tags").beginArray();
    for (std::size_t i = 0; way != "details" && i < std::min(labels.size(), maxTags); ++i)
        json.value(truncateToLength(std::string(labels[i].key) + ':' + std::string(labels[i].value.string()), maxTagLength));
    json.endArray().key("details").beginObject().member("url", message.link());
    std::size_t used = ("url" + message.link()).size();
    if (const std::string image = message.imageUrl(); way != "tags" && !image.empty()) {
        json.member("image_urls", image);
        used += ("image_urls" + image).size();
    }
    for (const auto &[name, value] : labels) {
        const std::size_t size = name.size() + value.string().size();
        if (way == "tags" || name == "url" || used + size > maxDetailsLength)
            continue;
        json.member(name, value.string());
        used += size;
    }
    json.endObject();
}

void writeOpsgenieResponders(JsonWriter &json, const OutgoingNotification &message)
{
    int remaining = 50;
    const bool isList = message.settings.text("responders").starts_with('['); // Grafana's format, in which a name may contain a comma
    json.key("responders").beginArray();
    for (const auto &[kind, names] : message.renderedPairs("responders")) {
        const std::string type = lowered(kind.substr(0, kind.find(' ')));
        const char *member = kind.ends_with(" id") ? "id" : type == "user" ? "username" : "name";
        for (const std::string &name : isList &&type != "teams" ? std::vector{names} : commaSeparated(names)) {
            if (!name.empty() && !type.empty() && remaining-- > 0)
                json.beginObject().member("type", type == "teams" ? "team" : type).member(member, name).endObject();
        }
    }
    json.endArray();
}

/// Empty if no priority is set.
std::string opsgeniePriority(const OutgoingNotification &message)
{
    const std::string_view ofLabel =
        message.settings.isOn("overridePriority") ? message.payload()["commonLabels"]["og_priority"].string() : "";
    for (const std::string_view priority : {ofLabel, message.rendered("priority")}) {
        if (priority.size() == 2 && priority >= "P1" && priority <= "P5")
            return std::string(priority);
    }
    return {};
}

EgressRequest opsgenieAlertsRequest(const OutgoingNotification &message)
{
    EgressRequest request = jsonPost(std::string(trimmed(message.url(), "/")), {});
    if (QUrl(fromUtf8(request.url)).path().isEmpty())
        request.url += "/v2/alerts";
    request.headers.emplace_back("Authorization", "GenieKey " + message.settings.text("apiKey"));
    return request;
}

/// If the status cannot be read, for example with a key without read access, the notification stays delivered, with a note.
DeliveryReport reportOfOpsgenieStatus(const OutgoingNotification &message, const Result<EgressResponse> &response)
{
    const auto document = JsonDocument::parse(response && response->status == 200 ? response->body : std::string());
    const JsonValue data = document ? document->root()["data"] : JsonValue();
    const JsonValue success = data["isSuccess"].exists() ? data["isSuccess"] : data["success"];
    if (!success.isBool())
        return {.result = DeliveryResult::Delivered,
                .detail = userText("integrations.requestUnconfirmed",
                                   u"the receiver queued the request, but did not confirm that it was processed"_s)};
    const QString status = responseExcerpt(message, data["status"].string());
    const bool wasClosed = !message.isFiring() &&
                           (status.contains("not exist"_L1) || status.contains("already closed"_L1) || status.contains("no open alert"_L1));
    if (success.boolean() || wasClosed)
        return {.result = DeliveryResult::Delivered};
    return {.result = DeliveryResult::Rejected,
            .detail = userText("integrations.requestFailed", u"the receiver queued the request, but could not process it"_s),
            .reason = status};
}

/// The status is 404 until the request has been processed.
FollowUpRequest opsgenieStatusRequest(const OutgoingNotification &message, const std::string &requestId, Millis delay)
{
    static constexpr Millis maxDelay{3'200}, statusTimeout{10'000};
    EgressRequest request = opsgenieAlertsRequest(message);
    request.method = "GET";
    request.url += "/requests/" + percentEncode(requestId);
    request.timeout = statusTimeout;
    const auto outcomeOf = [&message, requestId, delay](const Result<EgressResponse> &response) {
        SendOutcome outcome{reportOfOpsgenieStatus(message, response)};
        if (response && response->status == 404 && delay < maxDelay)
            outcome.followUp = opsgenieStatusRequest(message, requestId, 2 * delay);
        return outcome;
    };
    return {std::move(request), delay, outcomeOf};
}

ServiceRequests opsgenieRequests(const OutgoingNotification &message)
{
    constexpr qsizetype maxMessageLength = 130, maxNoteLength = 15'000;
    if (!message.isFiring() && !message.settings.isOn("autoClose"))
        return {};
    EgressRequest request = opsgenieAlertsRequest(message);
    JsonWriter json(request.body);
    json.beginObject().member("source", senderName);
    if (message.isFiring()) {
        json.member("alias", message.incidentKey()).member("message", truncateToLength(message.title(), maxMessageLength));
        json.member("description", message.truncatedText());
        writeText(json, "priority", opsgeniePriority(message));
        writeOpsgenieLabels(json, message);
        writeOpsgenieResponders(json, message);
    } else {
        request.url += '/' + message.incidentKey() + "/close?identifierType=alias";
        writeText(json, "note", truncateToLength(message.notes(), maxNoteLength));
    }
    json.endObject();
    return {std::move(request)};
}

/// Status 202 only means that the request is queued.
void readOpsgenieResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    constexpr Millis firstDelay{100};
    if (const std::string requestId(result.json["requestId"].string()); result.status == 202 && !requestId.empty())
        outcome.followUp = opsgenieStatusRequest(result.message, requestId, firstDelay);
}

} // namespace

IntegrationType opsgenieIntegration()
{
    return {
        .type = "opsgenie",
        .name = "OpsGenie",
        .description = userText("integrationTypes.opsgenie", u"Creates and closes alerts in OpsGenie"_s),
        .options = opsgenieOptions(),
        .check = checkOpsgenieResponders,
        .titleOption = "message",
        .messageOption = "description",
        .maxLength = 15'000,
        .mayRepeat = false,
        .hasIncidents = true,
        .requests = opsgenieRequests,
        .readResponse = readOpsgenieResponse,
        .import = {{"opsgenie"},
                   {{"api_key", "apiKey"}, {"api_url", "apiUrl"}, {"message"}, {"description"}, {"priority"}, {"responders"}},
                   true,
                   adaptOpsgenieImport},
        .terraformNames = {{incidentKeySetting, ""}, {"priority", ""}, {"apiUrl", "url"}},
    };
}

} // namespace mdash
