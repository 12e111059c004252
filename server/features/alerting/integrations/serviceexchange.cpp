#include "features/alerting/integrations/serviceexchange.h"

#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/integrations/alertmail.h"
#include "features/alerting/integrations/httpconfig.h"
#include "features/alerting/integrations/servicerequests.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/routing/integrationcheck.h"
#include "platform/crypto/digest.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

struct HttpService
{
    std::string_view type;
    ServiceRequests (*requests)(const OutgoingNotification &);
    void (*readResponse)(const ServiceResponse &, SendOutcome &) = nullptr;
};

constexpr HttpService httpServices[] = {
    {"discord", discordRequests},
    {"googlechat", googleChatRequests},
    {"opsgenie", opsgenieRequests, readOpsgenieResponse},
    {"pagerduty", pagerDutyRequests},
    {"prometheus-alertmanager", alertmanagerRequests},
    {"pushover", pushoverRequests, readPushoverResponse},
    {"slack", slackRequests, readSlackResponse},
    {"teams", teamsRequests, readTeamsResponse},
    {"telegram", telegramRequests, readTelegramResponse},
    {"victorops", victorOpsRequests, readVictorOpsResponse},
    {"webhook", webhookRequests},
};

const HttpService *httpServiceOf(const OutgoingNotification &message)
{
    const auto *found = std::ranges::find(httpServices, message.settings.type().type, &HttpService::type);
    return found == std::end(httpServices) ? nullptr : found;
}

QString responseHeader(const EgressResponse &response, std::string_view name)
{
    const auto found = std::ranges::find(response.headers, name, [](const auto &each) { return std::string_view(each.first); });
    return found == response.headers.end() ? QString() : fromUtf8(found->second);
}

std::optional<qint64> secondsOfHttpDate(QString text)
{
    const QDateTime date = QDateTime::fromString(text.replace("GMT"_L1, "+0000"_L1), Qt::RFC2822Date);
    return date.isValid() ? std::optional(date.toSecsSinceEpoch()) : std::nullopt;
}

/// Reads the delay from the header, as seconds or as a date by the receiver's clock, or from the body, as Discord and Telegram send it.
Millis retryAfterOf(const EgressResponse &response, const JsonValue &body, TimePoint now)
{
    constexpr double maxSeconds = 3'600;
    const QString header = responseHeader(response, "retry-after");
    double seconds = header.toDouble();
    if (const auto until = secondsOfHttpDate(header))
        seconds = static_cast<double>(*until - secondsOfHttpDate(responseHeader(response, "date")).value_or(epochMillisOf(now) / 1'000));
    seconds = std::max({0.0, seconds, body["retry_after"].number(), body["parameters"]["retry_after"].number()});
    return Millis(qRound64(std::min(seconds, maxSeconds) * 1'000));
}

DeliveryResult resultOfStatus(const EgressResponse &response)
{
    if (response.status >= 200 && response.status < 300)
        return DeliveryResult::Delivered;
    // RFC 9110, 8470 and 6585 allow a client to repeat these requests.
    constexpr int repeatable[] = {408, 421, 425, 429}, repeatableLater[] = {413, 503};
    const bool hasRetryAfter = !responseHeader(response, "retry-after").isEmpty();
    if (std::ranges::count(repeatable, response.status) > 0 || (hasRetryAfter && std::ranges::count(repeatableLater, response.status) > 0))
        return DeliveryResult::NotDelivered;
    return response.status >= 500 ? DeliveryResult::Ambiguous : DeliveryResult::Rejected;
}

DeliveryReport reportWithoutResponse(const Error &error, bool hasStarted)
{
    using enum DeliveryResult;
    if (error.code == ErrorCode::TooLarge && hasStarted) // the receiver accepted it and sent an overlong response
        return {.result = Delivered};
    const DeliveryResult unsent = error.code == ErrorCode::InvalidInput ? Rejected : NotDelivered;
    return {.result = hasStarted ? Ambiguous : unsent,
            .detail = error.detail,
            .isTimeout = error.code == ErrorCode::Timeout,
            .reason = error.reason};
}

UserText problemOfOption(const IntegrationSettings &settings, const IntegrationOption &option)
{
    const std::string text = settings.text(option.name);
    if (text.empty())
        return option.isRequired ? userText("validation.valueMissing", u"expected a value, got none"_s) : UserText();
    if (option.name == "httpMethod" && text != "POST" && text != "PUT")
        return userText("integrations.invalidMethod", u"expected POST or PUT, got %1"_s, text);
    const bool isExpanded = option.kind == IntegrationOption::Kind::UrlTemplate && hasTemplate(text);
    if (!option.isUrl() || isExpanded || isProxySetting(option.name) || (settings.type().type == "webhook" && text == noopUrl))
        return {};
    const auto addresses = settings.type().type == "prometheus-alertmanager" ? commaSeparated(text) : std::vector{text};
    return !addresses.empty() && std::ranges::all_of(addresses, isHttpUrl)
               ? UserText()
               : userText("integrations.invalidUrl", u"expected a URL that starts with http:// or https://"_s);
}

std::string rateLimitKeyOf(const IntegrationSettings &settings, const std::string &expandedUrl)
{
    if (settings.type().type == "email")
        return {};
    std::string identity = settings.text("username") + settings.text("basicAuthUser") + '\n';
    for (const IntegrationOption &option : settings.type().options) {
        if (option.kind == IntegrationOption::Kind::UrlTemplate) {
            const std::string url = expandedUrl.empty() ? settings.text(option.name) : expandedUrl;
            if (hasTemplate(url))
                return {};
            identity += url + '\n';
        } else if (option.isUrl() || option.isSecret || isProxySetting(option.name)) {
            identity += settings.text(option.name) + '\n';
        }
    }
    for (const auto &[name, value] : settings.pairs("headers")) {
        if (isCredentialName(name))
            identity += value + '\n';
    }
    return sha256(identity).toHex().toStdString();
}

} // namespace

std::string rateLimitKey(const OutgoingNotification &message)
{
    return rateLimitKeyOf(message.settings, message.url());
}

std::string rateLimitKey(const Integration &integration)
{
    return rateLimitKeyOf(IntegrationSettings(integration), {});
}

QString responseExcerpt(const OutgoingNotification &message, std::string_view text)
{
    constexpr qsizetype maxShown = 200;
    return message.settings.withoutSecrets(fromUtf8(text), message.url()).remove(QChar()).simplified().left(maxShown);
}

UserText integrationConfigError(const Integration &integration, bool hasMailServer)
{
    const IntegrationSettings settings(integration);
    if (!settings.type().isDeliverable)
        return userText("integrations.unsupportedType", u"this version cannot send notifications of type \"%1\""_s, integration.type);
    if (integration.type == "email")
        return mailConfigError(settings, hasMailServer);
    if (integration.type == "slack" && !settings.isSet("url") && !(settings.isSet("token") && settings.isSet("recipient")))
        return userText("integrations.slackTargetMissing", u"expected a Slack webhook URL, or a token and a recipient"_s);
    for (const IntegrationOption &option : settings.type().options) {
        if (const UserText problem = problemOfOption(settings, option); !problem.isEmpty())
            return fromUtf8(option.name) + u": "_s + problem;
    }
    const auto isFixed = checkHostIsFixed(settings);
    return isFixed ? UserText() : isFixed.error().detail;
}

ServiceRequests serviceRequests(const OutgoingNotification &message)
{
    const HttpService *service = httpServiceOf(message);
    ServiceRequests requests = service ? service->requests(message) : ServiceRequests();
    for (EgressRequest &request : requests)
        setHttpConfig(request, message.settings);
    return requests;
}

SendOutcome serviceOutcome(const OutgoingNotification &message, const Result<EgressResponse> &response, bool hasStarted)
{
    if (!response)
        return {reportWithoutResponse(response.error(), hasStarted)};
    const auto document = JsonDocument::parse(response->body);
    const JsonValue json = document ? document->root() : JsonValue();
    SendOutcome outcome{{.result = resultOfStatus(*response)}};
    if (const HttpService *service = httpServiceOf(message); service && service->readResponse)
        service->readResponse({message, response->body, json, response->status}, outcome);
    if (outcome.report.result == DeliveryResult::Delivered)
        return outcome;
    const QString text = responseExcerpt(message, response->body);
    outcome.report.detail =
        text.isEmpty() ? userText("integrations.receiverStatus", u"the receiver returned %1"_s, response->status)
                       : userText("integrations.receiverStatusWithBody", u"the receiver returned %1: %2"_s, response->status, text);
    if (outcome.report.result != DeliveryResult::Rejected)
        outcome.pause = retryAfterOf(*response, json, message.claim.claimedAt);
    outcome.report.retryAfter = std::max(outcome.report.retryAfter, outcome.pause);
    return outcome;
}

} // namespace mdash
