#include "features/alerting/integrations/serviceexchange.h"

#include "base/utf8.h"
#include "features/alerting/integrations/alertmail.h"
#include "features/alerting/integrations/httpconfig.h"
#include "features/alerting/integrations/servicerequests.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/routing/integrationcheck.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

struct HttpService
{
    std::string_view type;
    ServiceRequests (*requests)(const OutgoingMessage &);
    void (*readAnswer)(const ServiceAnswer &, SendOutcome &) = nullptr;
};

constexpr HttpService httpServices[] = {
    {"discord", discordRequests},
    {"googlechat", googleChatRequests},
    {"opsgenie", opsgenieRequests},
    {"pagerduty", pagerDutyRequests},
    {"prometheus-alertmanager", alertmanagerRequests},
    {"pushover", pushoverRequests, readPushoverAnswer},
    {"slack", slackRequests, readSlackAnswer},
    {"teams", teamsRequests, readTeamsAnswer},
    {"telegram", telegramRequests, readTelegramAnswer},
    {"victorops", victorOpsRequests, readVictorOpsAnswer},
    {"webhook", webhookRequests},
};

const HttpService *httpServiceOf(const OutgoingMessage &message)
{
    const auto *found = std::ranges::find(httpServices, message.settings.type().type, &HttpService::type);
    return found == std::end(httpServices) ? nullptr : found;
}

QString answerHeader(const EgressResponse &answer, std::string_view name)
{
    const auto found = std::ranges::find(answer.headers, name, [](const auto &each) { return std::string_view(each.first); });
    return found == answer.headers.end() ? QString() : fromUtf8(found->second);
}

std::optional<qint64> secondsOfHttpDate(QString text)
{
    const QDateTime date = QDateTime::fromString(text.replace("GMT"_L1, "+0000"_L1), Qt::RFC2822Date);
    return date.isValid() ? std::optional(date.toSecsSinceEpoch()) : std::nullopt;
}

/// By the header, as seconds or as a date of the receiver's clock, or by the body as Discord and Telegram say it.
Millis askedWait(const EgressResponse &answer, const JsonValue &body, qint64 now)
{
    constexpr double mostSeconds = 3'600;
    const QString header = answerHeader(answer, "retry-after");
    double seconds = header.toDouble();
    if (const auto until = secondsOfHttpDate(header))
        seconds = static_cast<double>(*until - secondsOfHttpDate(answerHeader(answer, "date")).value_or(now / 1'000));
    seconds = std::max({0.0, seconds, body["retry_after"].number(), body["parameters"]["retry_after"].number()});
    return Millis(qRound64(std::min(seconds, mostSeconds) * 1'000));
}

DeliveryResult resultOfStatus(const EgressResponse &answer)
{
    if (answer.status >= 200 && answer.status < 300)
        return DeliveryResult::Delivered;
    if (answer.status == 429 || (answer.status == 503 && !answerHeader(answer, "retry-after").isEmpty()))
        return DeliveryResult::NotDelivered;
    return answer.status >= 500 ? DeliveryResult::Unsure : DeliveryResult::Rejected;
}

DeliveryReport reportWithoutAnswer(const Error &error, bool hasBegun)
{
    using enum DeliveryResult;
    if (error.code == ErrorCode::TooLarge && hasBegun) // it took the message and talks about it
        return {.result = Delivered};
    const DeliveryResult unsent = error.code == ErrorCode::InvalidInput ? Rejected : NotDelivered;
    return {.result = hasBegun ? Unsure : unsent,
            .detail = error.detail,
            .isTimeout = error.code == ErrorCode::Timeout,
            .reason = error.reason};
}

QString problemOfOption(const IntegrationSettings &settings, const IntegrationOption &option)
{
    const std::string text = settings.text(option.name);
    if (text.empty())
        return option.isRequired ? u"expected a value, got none"_s : QString();
    if (option.name == "httpMethod" && text != "POST" && text != "PUT")
        return u"expected POST or PUT, not "_s + fromUtf8(text);
    const bool isExpanded = option.kind == IntegrationOption::Kind::AddressTemplate && hasTemplate(text);
    if (!option.isAddress() || isExpanded || isProxySetting(option.name) || (settings.type().type == "webhook" && text == noopUrl))
        return {};
    const auto addresses = settings.type().type == "prometheus-alertmanager" ? commaSeparated(text) : std::vector{text};
    return !addresses.empty() && std::ranges::all_of(addresses, isWebAddress)
               ? QString()
               : u"expected an address that begins with http:// or https://"_s;
}

} // namespace

QString whyIntegrationFails(const Integration &integration, bool hasMailServer)
{
    const IntegrationSettings settings(integration);
    if (!settings.type().isDeliverable)
        return u"messages of the type \"%1\" cannot be sent by this version"_s.arg(fromUtf8(integration.type));
    if (integration.type == "email")
        return whyMailFails(settings, hasMailServer);
    if (integration.type == "slack" && !settings.isSet("url") && !(settings.isSet("token") && settings.isSet("recipient")))
        return u"expected the url of a Slack webhook, or a token and a recipient"_s;
    for (const IntegrationOption &option : settings.type().options) {
        if (const QString problem = problemOfOption(settings, option); !problem.isEmpty())
            return fromUtf8(option.name) + u": "_s + problem;
    }
    const auto isFixed = checkHostIsFixed(settings);
    return isFixed ? QString() : isFixed.error().detail;
}

ServiceRequests serviceRequests(const OutgoingMessage &message)
{
    const HttpService *service = httpServiceOf(message);
    ServiceRequests requests = service ? service->requests(message) : ServiceRequests();
    for (EgressRequest &request : requests)
        setHttpConfig(request, message.settings);
    return requests;
}

SendOutcome serviceOutcome(const OutgoingMessage &message, const Result<EgressResponse> &answer, bool hasBegun)
{
    constexpr qsizetype mostShown = 200;
    if (!answer)
        return {reportWithoutAnswer(answer.error(), hasBegun)};
    const auto document = JsonDocument::parse(answer->body);
    const JsonValue json = document ? document->root() : JsonValue();
    SendOutcome outcome{{.result = resultOfStatus(*answer)}};
    if (const HttpService *service = httpServiceOf(message); service && service->readAnswer)
        service->readAnswer({message, answer->body, json}, outcome);
    if (outcome.report.result == DeliveryResult::Delivered)
        return outcome;
    const QString said =
        message.settings.withoutSecrets(fromUtf8(answer->body), message.url()).remove(QChar()).simplified().left(mostShown);
    outcome.report.detail = u"the receiver answered %1"_s.arg(answer->status) + (said.isEmpty() ? said : u": "_s + said);
    outcome.report.retryAfter = std::max(outcome.report.retryAfter, askedWait(*answer, json, message.claim.claimedAt));
    return outcome;
}

} // namespace mdash
