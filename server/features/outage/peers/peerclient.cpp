#include "features/outage/peers/peerclient.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "platform/cluster/outagetimers.h"
#include "platform/crypto/random.h"
#include "platform/work/executor.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t challengeLength = 24;

/// Certificates are not verified, because a node's address is rarely in them. The messages are sealed instead.
EgressRequest peerRequest(const QString &baseUrl, std::string_view path, const std::string &challenge)
{
    return {.url = baseUrl.toStdString() + std::string(path.substr(1)),
            .headers = {{std::string(PeerCipher::challengeHeader), challenge}},
            .timeout = timers::peerTimeout,
            .tlsSkipVerify = true,
            .logsFailure = false,
            .proxy = OutboundProxy()};
}

Result<EgressResponse> awaitResponse(QFuture<Result<EgressResponse>> future)
{
    future.waitForFinished();
    return takeResultOf(future);
}

} // namespace

Result<PeerStatus> PeerClient::readStatus(const ListedNode &target, const QString &clusterId, const std::string &challenge,
                                          const EgressResponse &response) const
{
    const auto document = JsonDocument::parse(response.body);
    const JsonValue body = document ? document->root() : JsonValue();
    auto status = m_cipher.open(PeerCipher::Message::Status, challenge, body["peer"].string()).and_then(readResponse<PeerStatus>);
    if (status && (clusterId.isEmpty() || status->clusterId == clusterId || (status->clusterId.isEmpty() && status->id == target.id)))
        return status;
    if (target.outage || body["peer"].exists() || !body["database"].isString())
        return fail(ErrorCode::BadGateway,
                    userText("outage.foreignResponse", u"The response (status %1) is not from a node of this cluster"_s, response.status));
    const bool hasDatabase = body["database"].string() == "ok"; // a node without outage mode is only a witness
    return PeerStatus{.id = target.id,
                      .name = target.name,
                      .hasLostDatabase = !hasDatabase,
                      .hasDatabase = hasDatabase,
                      .notifiesNormally = hasDatabase && response.status == 200};
}

std::vector<Result<PeerStatus>> PeerClient::statusOf(const std::vector<ListedNode> &targets, PeerStatus caller)
{
    caller.sources.reset(); // too long for a header
    const std::string challenge = randomAlphanumeric(challengeLength);
    std::vector<QFuture<Result<EgressResponse>>> responses;
    for (const ListedNode &target : targets) {
        EgressRequest request = peerRequest(target.url, "/readyz", challenge);
        request.maxBody = 1 << 20;
        if (!caller.id.isEmpty())
            request.headers.emplace_back(PeerCipher::callerHeader, m_cipher.seal(PeerCipher::Message::Caller, challenge, jsonOf(caller)));
        if (target.id.isEmpty())
            request.proxy.reset(); // the public URL may be reachable only through the environment's proxy
        responses.push_back(m_egress.send(std::move(request)));
    }
    std::vector<Result<PeerStatus>> results;
    results.reserve(targets.size());
    for (std::size_t i = 0; i < targets.size(); ++i)
        results.push_back(awaitResponse(responses[i]).and_then([&](const EgressResponse &response) {
            return readStatus(targets[i], caller.clusterId, challenge, response);
        }));
    return results;
}

Result<JournalPage> PeerClient::journalOf(const QString &url, qint64 after)
{
    const std::string challenge = randomAlphanumeric(challengeLength);
    EgressRequest request = peerRequest(url, PeerCipher::journalPath, challenge);
    request.timeout = 2 * timers::peerTimeout;
    request.headers.emplace_back(PeerCipher::requestHeader,
                                 m_cipher.seal(PeerCipher::Message::JournalRequest, challenge, std::to_string(after)));
    const EgressResponse response = TRY(awaitResponse(m_egress.send(std::move(request))));
    return m_cipher.open(PeerCipher::Message::Journal, challenge, response.body).and_then(readResponse<JournalPage>);
}

QFuture<Result<EgressResponse>> PeerClient::claimCode(const QString &url, const std::string &challenge, const Secret &code)
{
    EgressRequest request = peerRequest(url, PeerCipher::codePath, challenge);
    request.timeout = 2 * timers::peerTimeout;
    request.headers.emplace_back(PeerCipher::requestHeader,
                                 m_cipher.seal(PeerCipher::Message::Code, challenge, code.reveal().toStdString()));
    return m_egress.send(std::move(request));
}

} // namespace mdash
