#include "features/operations/nodes/clusterrpc.h"

#include "api/codec/describedjson.h"
#include "base/utf8.h"
#include "features/operations/live/livefeature.h"
#include "platform/crypto/random.h"

namespace mdash {
namespace {

constexpr auto rpcRequestTopic = "node-question"; // a ClusterRequest
constexpr auto rpcResponseTopic = "node-answer"; // call id, node id and JSON, separated by spaces

std::chrono::seconds rpcTimeoutOf(ClusterRequest::Kind kind)
{
    switch (kind) {
    case ClusterRequest::Kind::SourceHealth:
    case ClusterRequest::Kind::SignInConnectivity: return std::chrono::seconds(12); // each takes at most 10 s
    case ClusterRequest::Kind::ReceiverConnectivity:
    case ClusterRequest::Kind::ReceiverTest: return std::chrono::seconds(55); // each takes at most 50 s
    case ClusterRequest::Kind::RestartPlan: return std::chrono::seconds(75); // check-config takes at most 60 s
    default: return std::chrono::seconds(5);
    }
}

} // namespace

ClusterRpc::ClusterRpc(NodeBase &node, Dependencies deps) : m_node(node), m_live(deps.get<LiveNode>())
{
    m_live.listen(rpcRequestTopic, [this](const std::string &text) { onRequest(text); });
    m_live.listen(rpcResponseTopic, [this](const std::string &text) { onResponse(text); });
    setHandler(ClusterRequest::Kind::Ping, [](const ClusterRequest &, const RespondCallback &respond) { respond("{}"); });
}

/// A connectivity check starts with a roll call, so that every node has sent a message before the nodes report whose messages they
/// received.
void ClusterRpc::call(ClusterRequest rpcRequest, Done done)
{
    if (rpcRequest.kind != ClusterRequest::Kind::Connectivity)
        return begin(std::move(rpcRequest), std::move(done));
    begin({.to = rpcRequest.to}, [this, done = std::move(done)](const Responses &present) {
        ClusterRequest connectivity{.kind = ClusterRequest::Kind::Connectivity, .to = {m_node.nodeId}};
        for (const auto &[id, result] : present)
            connectivity.to.append(id);
        connectivity.to.removeDuplicates();
        begin(connectivity, done);
    });
}

void ClusterRpc::begin(ClusterRequest rpcRequest, Done done)
{
    if (rpcRequest.to.isEmpty())
        return done({});
    rpcRequest.from = m_node.nodeId;
    rpcRequest.call = randomUid();
    {
        const Instant deadline = std::chrono::steady_clock::now() + rpcTimeoutOf(rpcRequest.kind);
        const std::lock_guard lock(m_mutex);
        m_calls[rpcRequest.call] = {{rpcRequest.to.begin(), rpcRequest.to.end()}, {}, deadline, std::move(done)};
    }
    if (rpcRequest.to != QStringList{m_node.nodeId})
        m_live.publishToPeers(rpcRequestTopic, jsonOf(rpcRequest));
    respondIfAddressed(rpcRequest);
}

/// The response is delivered on a worker, because no worker runs after this object is destroyed.
void ClusterRpc::respondIfAddressed(const ClusterRequest &rpcRequest)
{
    const auto handler = m_handlers.find(rpcRequest.kind);
    if (handler == m_handlers.end() || !rpcRequest.to.contains(m_node.nodeId))
        return;
    const auto deliver = [this, call = rpcRequest.call, isOwn = rpcRequest.from == m_node.nodeId](const std::string &result) {
        if (isOwn)
            record(call, m_node.nodeId, result);
        else
            m_live.publishToPeers(rpcResponseTopic, call.toStdString() + ' ' + m_node.nodeId.toStdString() + ' ' + result);
    };
    handler->second(rpcRequest, [deliver, onWorker = m_node.computations.executor()](std::string json) {
        onWorker([deliver, result = std::move(json)] { deliver(result); });
    });
}

void ClusterRpc::onRequest(const std::string &text)
{
    if (const auto rpcRequest = readResponse<ClusterRequest>(text)) {
        markSeen(rpcRequest->from);
        respondIfAddressed(*rpcRequest);
    }
}

void ClusterRpc::onResponse(std::string_view text)
{
    const std::size_t first = text.find(' '), second = text.find(' ', first + 1);
    if (second == std::string_view::npos)
        return;
    const QString nodeId = fromUtf8(text.substr(first + 1, second - first - 1));
    markSeen(nodeId);
    record(fromUtf8(text.substr(0, first)), nodeId, text.substr(second + 1));
}

/// Ignores responses to other nodes' calls.
void ClusterRpc::record(const QString &call, const QString &nodeId, std::string_view result)
{
    std::unique_lock lock(m_mutex);
    const auto found = m_calls.find(call);
    if (found == m_calls.end() || found->second.awaited.erase(nodeId) == 0)
        return;
    found->second.responses[nodeId] = result;
    if (!found->second.awaited.empty())
        return;
    Call whole = std::move(found->second);
    m_calls.erase(found);
    lock.unlock();
    whole.done(std::move(whole.responses));
}

void ClusterRpc::tick()
{
    const Instant now = std::chrono::steady_clock::now();
    std::vector<Call> late;
    {
        const std::lock_guard lock(m_mutex);
        for (auto &[id, call] : m_calls) {
            if (call.deadline <= now)
                late.push_back(std::move(call));
        }
        std::erase_if(m_calls, [now](const auto &entry) { return entry.second.deadline <= now; });
        std::erase_if(m_lastSeenAt, [now](const auto &entry) { return now - entry.second > std::chrono::seconds(10); });
    }
    for (Call &call : late)
        call.done(std::move(call.responses));
}

void ClusterRpc::markSeen(const QString &nodeId)
{
    const std::lock_guard lock(m_mutex);
    m_lastSeenAt[nodeId] = std::chrono::steady_clock::now();
}

QStringList ClusterRpc::recentlySeenNodes() const
{
    const std::lock_guard lock(m_mutex);
    QStringList ids;
    for (const auto &[id, at] : m_lastSeenAt)
        ids.append(id);
    return ids;
}

} // namespace mdash
