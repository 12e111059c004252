#include "features/alerting/delivery/webhook.h"

#include "base/asciitext.h"
#include "base/utf8.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostAnswerBytes = 64u << 10; // nobody reads more of it than a sentence
constexpr qsizetype mostAnswerShown = 200;

Secret secretOf(const Integration &integration, const std::string &name)
{
    const auto found = integration.secrets.find(name);
    return found == integration.secrets.end() ? Secret() : found->second;
}

std::string headerOf(const EgressResponse &answer, std::string_view name)
{
    const auto found = std::ranges::find(answer.headers, name, [](const auto &each) { return std::string_view(each.first); });
    return found == answer.headers.end() ? std::string() : found->second;
}

/// 0 for a date, which few servers send.
Millis retryAfter(const EgressResponse &answer)
{
    constexpr qint64 mostSeconds = 3'600;
    return std::chrono::seconds(std::clamp<qint64>(fromUtf8(headerOf(answer, "retry-after")).toLongLong(), 0, mostSeconds));
}

QString answerText(const EgressResponse &answer)
{
    const QString body = fromUtf8(answer.body).simplified().left(mostAnswerShown);
    return u"the receiver answered %1"_s.arg(answer.status) + (body.isEmpty() ? body : u": "_s + body);
}

} // namespace

Result<EgressRequest> webhookRequest(const ClaimedMessage &message, const Integration &integration)
{
    const auto document = JsonDocument::parse(integration.settings);
    if (!document)
        return fail(ErrorCode::InvalidInput, u"the settings of the integration are damaged"_s);
    const JsonValue settings = document->root();
    EgressRequest request;
    request.url = std::string(trimmed(settings["url"].string()));
    request.method = settings["httpMethod"].string("POST");
    if (request.method.empty())
        request.method = "POST";
    if (request.url.empty())
        return fail(ErrorCode::InvalidInput, u"url: expected the address of the receiver"_s);
    if (request.method != "POST" && request.method != "PUT")
        return fail(ErrorCode::InvalidInput, u"httpMethod: expected POST or PUT, not %1"_s.arg(fromUtf8(request.method)));
    request.server = "The receiver";
    request.body = message.payload;
    request.maxBody = mostAnswerBytes;
    request.headers = {{"Content-Type", "application/json"},
                       {"Idempotency-Key", message.nkey},
                       {"X-MD-Sequence", std::to_string(message.seq)},
                       {"X-MD-Attempt", std::to_string(message.attempt + 1)},
                       {"X-MD-Repeat-Possible", message.doubts > 0 ? "true" : "false"}};
    request.basicUser = settings["username"].string();
    request.basicPassword = secretOf(integration, "password");
    const Secret credentials = secretOf(integration, "authorization_credentials");
    if (!credentials.isEmpty()) {
        const std::string scheme(settings["authorization_scheme"].string("Bearer"));
        request.headers.emplace_back("Authorization", (scheme.empty() ? "Bearer" : scheme) + ' ' + credentials.reveal().toStdString());
    }
    return request;
}

DeliveryReport webhookReport(const Result<EgressResponse> &answer, bool hasBegun)
{
    using enum DeliveryResult;
    if (!answer) {
        const bool isTooLong = answer.error().code == ErrorCode::TooLarge; // it took the message and talks about it
        if (isTooLong && hasBegun)
            return {.result = Delivered};
        const bool isWrong = answer.error().code == ErrorCode::InvalidInput;
        return {.result = hasBegun  ? Unsure
                          : isWrong ? Rejected
                                    : NotDelivered,
                .detail = answer.error().detail,
                .isTimeout = answer.error().code == ErrorCode::Timeout};
    }
    const int status = answer->status;
    if (status >= 200 && status < 300)
        return {.result = Delivered};
    const Millis wait = retryAfter(*answer);
    if (status == 429 || (status == 503 && !headerOf(*answer, "retry-after").empty()))
        return {.result = NotDelivered, .detail = answerText(*answer), .retryAfter = wait};
    return {.result = status >= 500 ? Unsure : Rejected, .detail = answerText(*answer), .retryAfter = wait};
}

} // namespace mdash
