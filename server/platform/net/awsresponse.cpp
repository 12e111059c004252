#include "platform/net/awsresponse.h"

#include "base/commontexts.h"
#include "base/utf8.h"
#include "platform/work/executor.h"

#include <QRandomGenerator>
#include <QRegularExpression>
#include <QXmlStreamReader>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

AwsElement readAwsElement(QXmlStreamReader &xml, int depth)
{
    constexpr int maxDepth = 32;
    AwsElement element{xml.name().toString().toStdString(), {}, {}};
    while (!xml.atEnd() && xml.readNext() != QXmlStreamReader::EndElement) {
        if (xml.isDTD() || depth > maxDepth)
            xml.raiseError();
        else if (xml.isStartElement())
            element.children.push_back(readAwsElement(xml, depth + 1));
        else if (xml.isCharacters() && element.children.empty())
            element.text += xml.text().toString().toStdString();
    }
    return element;
}

struct AwsCall
{
    Egress &egress;
    EgressRequest request;
    QPromise<Result<EgressResponse>> promise{};
    int attempts = 1;
};

void awaitAwsAttempt(const std::shared_ptr<AwsCall> &call, const QFuture<Result<EgressResponse>> &attempt)
{
    constexpr int maxAttempts = 3, firstPause = 300; // ms
    whenFinished(attempt, [call](const QFuture<Result<EgressResponse>> &done) {
        Result<EgressResponse> response = takeResultOf(done);
        if (!response || call->attempts == maxAttempts || !isTemporaryAwsError(*response)) {
            call->promise.addResult(std::move(response));
            return call->promise.finish();
        }
        const std::chrono::milliseconds pause(QRandomGenerator::global()->bounded(firstPause, 2 * firstPause) * call->attempts++);
        awaitAwsAttempt(call, call->egress.sendAfter(pause, call->request));
    });
}

} // namespace

bool isTemporaryAwsError(const EgressResponse &response)
{
    static const QRegularExpression temporary(
        uR"((<Code>|"__type": ?"([\w.]+#)?)(\w*Throttl|TooManyRequests|RequestLimitExceeded|)"
        "RequestTimeout|PriorRequestNotComplete|SlowDown|IDPCommunicationError|InvalidIdentityToken)"_s);
    constexpr int statuses[] = {429, 500, 502, 503, 504};
    constexpr std::size_t searched = 2'000;
    return std::ranges::count(statuses, response.status) > 0 ||
           (response.status >= 400 && fromUtf8(std::string_view(response.body).substr(0, searched)).contains(temporary));
}

QFuture<Result<EgressResponse>> sendToAws(Egress &egress, EgressRequest request)
{
    const auto call = std::make_shared<AwsCall>(AwsCall{egress, std::move(request)});
    call->promise.start();
    auto future = call->promise.future();
    awaitAwsAttempt(call, egress.send(call->request));
    return future;
}

const AwsElement &AwsElement::operator[](std::string_view child) const
{
    static const AwsElement none;
    const auto found = std::ranges::find(children, child, &AwsElement::name);
    return found == children.end() ? none : *found;
}

Result<AwsElement> readAwsResponse(const EgressResponse &response, const std::string &action)
{
    QXmlStreamReader xml(QByteArray::fromStdString(response.body));
    const AwsElement document = readAwsElement(xml, 0);
    if (const AwsElement &result = document[action + "Response"][action + "Result"];
        response.status == 200 && !xml.hasError() && !result.name.empty())
        return result;
    const AwsElement &error = document["ErrorResponse"]["Error"];
    const std::string &code = error["Code"].text;
    if (code.empty())
        return fail(
            ErrorCode::BadGateway,
            userText("aws.invalidResponse", u"%1: not a response of AWS (HTTP status %2): check the endpoint"_s, action, response.status));
    // Later lines repeat the request, with its session token.
    const QString message = fromUtf8(error["Message"].text).section(u'\n', 0, 0).left(500);
    return fail(response.status == 400 && !isTemporaryAwsError(response) ? ErrorCode::InvalidInput : ErrorCode::BadGateway,
                u"AWS %1: %2: %3"_s.arg(fromUtf8(action), fromUtf8(code).left(100), message));
}

} // namespace mdash
