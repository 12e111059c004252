#include "client/nodeerror.h"

#include "base/commontexts.h"
#include "base/usertextjson.h"
#include "client/clusterclient.h"
#include "languages/servertexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

bool isBalancerError(const NodeOutcome &outcome)
{
    if (outcome.kind != NodeOutcome::Kind::Responded || outcome.status < 502 || outcome.status > 504 || !outcome.nodeName.isEmpty())
        return false;
    // a proxy may have removed the header with the node's name
    return !outcome.body.contains(R"("messageId")") && !outcome.body.contains(R"("traceID")") && !outcome.body.contains(R"("database")");
}

bool isStartingError(const NodeOutcome &outcome)
{
    const auto document = JsonDocument::parse(outcome.status == 503 ? outcome.body.toStdString() : std::string());
    return document && document->root()["translation"]["id"].string() == "http.serverStarting";
}

Error errorIn(const NodeOutcome &outcome)
{
    const auto document = JsonDocument::parse(std::string_view(outcome.body.constData(), static_cast<std::size_t>(outcome.body.size())));
    const JsonValue body = document ? document->root() : JsonValue();
    const QString message = serverText(withTranslation(body["message"].text(), body["translation"]));
    const QString reason = serverText(readUserText(body, "error"));
    const QString text = message.isEmpty() || reason.isEmpty() ? message : serverText(withLabel(message, reason));
    const ErrorCode code = [&] {
        switch (outcome.status) {
        case 400: return ErrorCode::InvalidInput;
        case 401: return ErrorCode::Unauthenticated;
        case 403: return ErrorCode::Forbidden;
        case 404: return ErrorCode::NotFound;
        case 409: return ErrorCode::Conflict;
        case 412: return ErrorCode::PreconditionFailed;
        case 413: return ErrorCode::TooLarge;
        case 422: return ErrorCode::Unprocessable;
        case 429: return ErrorCode::TooManyRequests;
        case 501: return ErrorCode::NotImplemented;
        case 503: return ErrorCode::Unavailable;
        case 504: return ErrorCode::Timeout;
        default: return outcome.status >= 500 ? ErrorCode::Internal : ErrorCode::BadGateway;
        }
    }();
    if (text.isEmpty() && isBalancerError(outcome))
        return {code,
                ClusterClient::tr("The load balancer %1 got no response from a node (status %2).").arg(outcome.address).arg(outcome.status),
                {},
                {}};
    return {code,
            text.isEmpty() ? ClusterClient::tr("%1 responded with status %2.").arg(outcome.responder()).arg(outcome.status) : text,
            body["messageId"].text(),
            {}};
}

QString requestIdIn(const NodeOutcome &outcome)
{
    const auto document = JsonDocument::parse(outcome.status >= 400 ? outcome.body.toStdString() : std::string());
    return document ? document->root()["traceID"].text().left(64) : QString();
}

} // namespace mdash::console
