#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> kafkaOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"kafkaRestProxy", Url, u"URL"_s}),
        requiredOption({"kafkaTopic", Template, userText("integrationOptions.topic", u"Topic"_s)}),
        {"username", Text, userText("integrationOptions.user", u"User"_s)},
        secretOption({"password", Text, userText("integrationOptions.password", u"Password"_s)}),
        {"apiVersion", Choice, userText("integrationOptions.apiVersion", u"API version"_s), "v2", {}, "v2 v3"},
        {"kafkaClusterId", Template, userText("integrationOptions.clusterId", u"Cluster ID (v3)"_s)},
        {"description", Template, userText("integrationOptions.description", u"Description"_s), defaultTitleTemplate},
        {"details", LongTemplate, userText("integrationOptions.details", u"Details"_s), defaultMessageTemplate},
    };
}

bool isKafkaV3(const IntegrationSettings &settings)
{
    return settings.text("apiVersion") == "v3";
}

UserText kafkaProblem(const IntegrationSettings &settings)
{
    return isKafkaV3(settings) ? firstMissing(settings, {"kafkaClusterId"}) : UserText();
}

std::string kafkaRecord(const OutgoingNotification &message)
{
    std::string record;
    JsonWriter json(record);
    json.beginObject().member("description", message.title()).member("details", message.text()).member("client", senderName);
    json.member("alert_state", message.isFiring() ? "alerting" : "ok").member("client_url", message.link());
    if (const std::string image = message.imageUrl(); !image.empty())
        json.key("contexts").beginArray().beginObject().member("type", "image").member("src", image).endObject().endArray();
    json.member("incident_key", message.incidentKey()).endObject();
    return record;
}

ServiceRequests kafkaRequests(const OutgoingNotification &message)
{
    const std::string topic = "topics/" + asPathSegment(message.rendered("kafkaTopic"));
    EgressRequest request = jsonPost(message.settings.text("kafkaRestProxy"), {});
    if (isKafkaV3(message.settings)) {
        request.url =
            urlWithPath(request.url, "v3/clusters/" + asPathSegment(message.rendered("kafkaClusterId")) + '/' + topic + "/records");
        request.body = R"({"value":{"type":"JSON","data":)" + kafkaRecord(message) + "}}";
        request.headers.emplace_back("Accept", "application/json");
    } else {
        request.url = urlWithPath(request.url, topic);
        request.body = R"({"records":[{"value":)" + kafkaRecord(message) + "}]}";
        request.headers = {{"Content-Type", "application/vnd.kafka.json.v2+json"}, {"Accept", "application/vnd.kafka.v2+json"}};
    }
    setAuthorization(request, message.settings);
    return {std::move(request)};
}

/// The result of the record is in the body. Its code is an HTTP status, perhaps followed by two digits, or in version 2 also 1 or 2.
void readKafkaResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    using enum DeliveryResult;
    constexpr qint64 retriable = 2;
    rejectErrorInSuccess(result, outcome);
    const std::vector<JsonValue> offsets = result.json["offsets"].elements();
    const qint64 code = (offsets.empty() ? result.json : offsets.front())["error_code"].integer(), status = code > 999 ? code / 100 : code;
    if (isAccepted(outcome) && status / 100 != 2 && (code != 0 || isKafkaV3(result.message.settings)))
        outcome.report.result = status == 429 ? NotDelivered : status >= 500 || status == 408 || code == retriable ? Ambiguous : Rejected;
    requireConfirmation(outcome, offsets.empty() || offsets.front()["error"].string().empty());
}

} // namespace

IntegrationType kafkaIntegration()
{
    return {
        .type = "kafka",
        .name = "Kafka REST Proxy",
        .description = sendsTo("Kafka REST Proxy"),
        .options = kafkaOptions(),
        .problem = kafkaProblem,
        .titleOption = "description",
        .messageOption = "details",
        .hasIncidents = true,
        .requests = kafkaRequests,
        .readResponse = readKafkaResponse,
        .terraformNames = {{"kafkaRestProxy", "rest_proxy_url"}, {"kafkaTopic", "topic"}, {"kafkaClusterId", "cluster_id"}},
    };
}

} // namespace mdash
