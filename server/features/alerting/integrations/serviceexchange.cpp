#include "features/alerting/integrations/serviceexchange.h"

#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/integrations/httpconfig.h"
#include "platform/crypto/digest.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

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

std::string rateLimitKeyOf(const IntegrationSettings &settings, const std::string &expandedUrl)
{
    if (settings.type().isMail())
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

SendOutcome outcomeOfResponse(const OutgoingNotification &message, const Result<EgressResponse> &response, bool hasStarted,
                              const ResponseReader &read)
{
    if (!response)
        return {reportWithoutResponse(response.error(), hasStarted)};
    const auto document = JsonDocument::parse(response->body);
    const JsonValue json = document ? document->root() : JsonValue();
    SendOutcome outcome{{.result = resultOfStatus(*response)}};
    if (read)
        read({message, response->body, json, response->status, hasStarted, *response}, outcome);
    if (outcome.report.result == DeliveryResult::Delivered)
        return outcome;
    if (outcome.report.detail.isEmpty())
        outcome.report.detail = userText("integrations.receiverStatus", u"the receiver returned %1"_s, response->status);
    if (outcome.report.reason.isEmpty() && outcome.report.detail.id() == "integrations.receiverStatus"_L1)
        outcome.report.reason = responseExcerpt(message, response->body); // it may quote the URL, or come from a private host
    if (outcome.report.result != DeliveryResult::Rejected)
        outcome.pause = std::max(outcome.pause, retryAfterOf(*response, json, message.claim.claimedAt));
    outcome.report.retryAfter = std::max(outcome.report.retryAfter, outcome.pause);
    return outcome;
}

} // namespace

QString ServiceResponse::header(std::string_view name) const
{
    return responseHeader(whole, name);
}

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

ServiceRequests serviceRequests(const OutgoingNotification &message)
{
    const IntegrationType &type = message.settings.type();
    ServiceRequests requests = type.requests ? type.requests(message) : ServiceRequests();
    for (EgressRequest &request : requests)
        setHttpConfig(request, message.settings);
    return requests;
}

SendOutcome serviceOutcome(const OutgoingNotification &message, const Result<EgressResponse> &response, bool hasStarted)
{
    return outcomeOfResponse(message, response, hasStarted, message.settings.type().readResponse);
}

FollowUpRequest nextRequest(const OutgoingNotification &message, EgressRequest request, ResponseReader read)
{
    const bool writes = !request.isLookup;
    return {.request = std::move(request), .outcomeOf = [&message, writes, read = std::move(read)](const Result<EgressResponse> &response) {
                return outcomeOfResponse(message, response, writes, read);
            }};
}

} // namespace mdash
