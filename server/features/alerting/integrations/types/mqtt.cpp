#include "features/alerting/integrations/mqttprotocol.h"
#include "features/alerting/integrations/typesupport.h"
#include "platform/crypto/random.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> mqttOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption({"brokerUrl", Text, userText("integrationOptions.brokerUrl", u"Broker URL"_s), "",
                        u"tcp://example.org:1883, ssl://example.org:8883, wss://example.org/mqtt"_s}),
        requiredOption({"topic", Text, userText("integrationOptions.topic", u"Topic"_s)}),
        {"username", Text, userText("integrationOptions.user", u"User"_s)},
        secretOption({"password", Text, userText("integrationOptions.password", u"Password"_s)}),
        {"messageFormat", Choice, userText("integrationOptions.payloadFormat", u"Payload format"_s), "json", {}, "json text"},
        messageOption(),
        {"qos", Choice, u"QoS"_s, "0", userText("integrationOptions.qosHelp", u"With 0, a broker does not report a forbidden topic."_s),
         "0 1 2"},
        {"retain", Switch, userText("integrationOptions.retain", u"Retain the message"_s)},
        {"clientId", Text, userText("integrationOptions.clientId", u"Client ID"_s), "",
         userText("integrationOptions.clientIdHelp", u"If set, notifications are sent one at a time."_s)},
    };
}

QUrl mqttBroker(const IntegrationSettings &settings)
{
    const QString text = fromUtf8(settings.text("brokerUrl"));
    // Without a scheme, a password in the URL would not be redacted.
    return {text.contains("://"_L1) || text.contains(u'@') ? text : u"tcp://"_s + text};
}

bool isWebSocketUrl(const QUrl &broker)
{
    return broker.scheme() == "ws"_L1 || broker.scheme() == "wss"_L1;
}

/// The HTTP URL that opens the same connection. Empty if there is none.
std::string mqttConnectionUrl(const IntegrationSettings &settings)
{
    const QUrl broker = mqttBroker(settings);
    const bool hasTls = u"ssl tls mqtts mqtt+ssl tcps wss"_s.split(u' ').contains(broker.scheme());
    if (!broker.isValid() || broker.host().isEmpty() || (!hasTls && !u"tcp mqtt ws"_s.split(u' ').contains(broker.scheme())))
        return {};
    QUrl url;
    url.setScheme(hasTls ? u"https"_s : u"http"_s);
    url.setHost(broker.host());
    url.setPort(broker.port(isWebSocketUrl(broker) ? -1 : hasTls ? 8883 : 1883));
    return url.toEncoded().toStdString();
}

UserText mqttProblem(const IntegrationSettings &settings)
{
    if (mqttConnectionUrl(settings).empty())
        return invalidSetting("brokerUrl", userText("expected.brokerUrl", u"a URL that starts with tcp://, ssl://, ws:// or wss://"_s),
                              settings.text("brokerUrl"))
            .value()
            .detail;
    if (const std::string topic = settings.text("topic"); topic.find_first_of("+#") != topic.npos)
        return invalidSetting("topic", userText("expected.mqttTopic", u"a topic without + and #"_s), topic).value().detail;
    for (const std::string_view name : {"brokerUrl", "topic", "clientId", "username", "password"}) {
        if (const std::size_t size = settings.text(name).size(); size > MqttPublication::maxStringBytes)
            return withLabel(name, userText("validation.tooMany", u"expected at most %1, got %2"_s, MqttPublication::maxStringBytes, size));
    }
    return {};
}

/// A second connection with the same client ID ends the first.
std::string mqttSession(const IntegrationSettings &settings)
{
    return settings.isSet("clientId") ? mqttConnectionUrl(settings) + ' ' + settings.text("clientId") : std::string();
}

MqttPublication mqttPublication(const OutgoingNotification &message, bool isVersion5)
{
    const IntegrationSettings &settings = message.settings;
    const QUrl broker = mqttBroker(settings);
    return {.clientId = settings.isSet("clientId") ? settings.text("clientId") : "mdash" + randomAlphanumeric(16),
            .user = settings.isSet("username") ? settings.text("username") : broker.userName().toStdString(),
            .password = settings.isSet("password") ? settings.text("password") : broker.password().toStdString(),
            .topic = settings.text("topic"),
            .payload = settings.text("messageFormat") == "text" ? std::string(message.text()) : message.claim.payload,
            .qos = static_cast<int>(std::clamp<qint64>(settings.number("qos"), 0, 2)),
            .isRetained = settings.isOn("retain"),
            .isVersion5 = isVersion5,
            .webSocket = isWebSocketUrl(broker) ? std::optional(WebSocketClient(broker, "mqtt")) : std::nullopt};
}

EgressRequest mqttRequest(const OutgoingNotification &message, bool isVersion5)
{
    const MqttPublication publication = mqttPublication(message, isVersion5);
    EgressRequest request = jsonPost(mqttConnectionUrl(message.settings), publication.opening());
    request.proxy = OutboundProxy(); // the node's proxy is for HTTP
    if (!mqttSession(message.settings).empty())
        request.timeout = exclusiveRequestTimeout;
    request.dialogue = [publication](std::string_view received) { return publication.after(received).dialogue; };
    return request;
}

DeliveryReport mqttReport(const MqttPublication::Progress &progress)
{
    using enum DeliveryResult;
    // The reason codes that a retry does not change, with their names in the specification.
    static const std::map<int, std::string> permanent{{0x85, "Client Identifier not valid"},
                                                      {0x86, "Bad User Name or Password"},
                                                      {0x87, "Not authorized"},
                                                      {0x8a, "Banned"},
                                                      {0x90, "Topic Name invalid"},
                                                      {0x95, "Packet too large"},
                                                      {0x9a, "Retain not supported"},
                                                      {0x9b, "QoS not supported"}};
    if (progress.isConfirmed)
        return {.result = Delivered};
    if (permanent.contains(progress.refusal))
        return {.result = Rejected,
                .detail = userText("integrations.receiverStatusWithBody", u"the receiver returned %1: %2"_s, progress.refusal,
                                   permanent.at(progress.refusal))};
    const int code = progress.refusal != 0 ? progress.refusal : progress.httpStatus;
    return {.result = progress.isConnected ? Ambiguous : NotDelivered,
            .detail = code != 0 ? userText("integrations.receiverStatus", u"the receiver returned %1"_s, code)
                                : userText("integrations.brokerClosed", u"the broker closed the connection without a confirmation"_s)};
}

/// Version 5 is tried first, because 3.1.1 acknowledges a message that it drops.
void readMqttResponse(bool isVersion5, const ServiceResponse &result, SendOutcome &outcome)
{
    constexpr int unsupportedVersion = 0x84;
    const MqttPublication::Progress progress = mqttPublication(result.message, isVersion5).after(result.body);
    outcome.report = mqttReport(progress);
    if (isVersion5 && ((progress.isSilent && progress.httpStatus == 0) || progress.refusal == unsupportedVersion))
        outcome.followUp = nextRequest(result.message, mqttRequest(result.message, false), std::bind_front(readMqttResponse, false));
}

} // namespace

IntegrationType mqttIntegration()
{
    return {
        .type = "mqtt",
        .name = "MQTT",
        .description = sendsTo("MQTT"),
        .transport = IntegrationType::Transport::Socket,
        .options = mqttOptions(),
        .problem = mqttProblem,
        .messageOption = "message",
        .allowsEmptyTexts = true,
        .sendsAlertmanagerGroupKey = true,
        .exclusiveKey = mqttSession,
        .requests = [](const OutgoingNotification &message) { return ServiceRequests{mqttRequest(message, true)}; },
        .readResponse = [](const ServiceResponse &result, SendOutcome &outcome) { readMqttResponse(true, result, outcome); },
        .terraformNames = {{"mqtt", ""}},
    };
}

} // namespace mdash
