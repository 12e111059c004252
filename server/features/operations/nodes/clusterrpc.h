#pragma once

#include "features/operations/nodes/clusterrequest.h"
#include "platform/feature/nodebase.h"

#include <chrono>
#include <map>
#include <mutex>
#include <set>

namespace mdash {

class LiveNode;

/// Sends requests to nodes for information or tests that only they can provide, and responds to such requests. Requests and responses use
/// the live message relay and are not stored. A node whose response is lost counts as unresponsive. Thread-safe.
class ClusterRpc final : public NodePart
{
public:
    using Dependencies = Uses<LiveNode>;
    using Responses = std::map<QString, std::string>; // JSON by node id
    /// Runs on whichever thread completes the call. Must be fast.
    using Done = std::function<void(Responses)>;
    /// Must be fast.
    using Handler = std::function<void(const ClusterRequest &, const RespondCallback &)>;

    ClusterRpc(NodeBase &node, Dependencies deps);
    void tick() override;

    /// Call before the node starts serving.
    void setHandler(ClusterRequest::Kind kind, Handler handler) { m_handlers[kind] = std::move(handler); }
    /// Sends the request to the nodes in `rpcRequest.to`, which may include this one. Completes when all have responded or the kind's
    /// timeout expires.
    void call(ClusterRequest rpcRequest, Done done);
    /// The other nodes that sent a request or response in the last 10 s.
    [[nodiscard]] QStringList recentlySeenNodes() const;

private:
    using Instant = std::chrono::steady_clock::time_point;
    struct Call
    {
        std::set<QString> awaited;
        Responses responses;
        Instant deadline;
        Done done;
    };

    void begin(ClusterRequest rpcRequest, Done done);
    void respondIfAddressed(const ClusterRequest &rpcRequest);
    void onRequest(const std::string &text);
    void onResponse(std::string_view text);
    void record(const QString &call, const QString &nodeId, std::string_view result);
    void markSeen(const QString &nodeId);

    NodeBase &m_node;
    LiveNode &m_live;
    std::map<ClusterRequest::Kind, Handler> m_handlers;
    mutable std::mutex m_mutex; // guards the members below
    std::map<QString, Call> m_calls;
    std::map<QString, Instant> m_lastSeenAt;
};

/// The node part of a feature that handles requests of these kinds with `handle()` of its worker part. If all workers are too
/// busy, the node counts as unresponsive.
template<class Part, ClusterRequest::Kind... kinds>
class ClusterRpcHandler final : public NodePartWithWorker<Part>
{
public:
    using Dependencies = Uses<ClusterRpc>;

    ClusterRpcHandler(NodeBase &, Dependencies deps) : m_rpc(deps.get<ClusterRpc>()) {}
    void attach(PostTo<Part> post) override
    {
        for (const ClusterRequest::Kind kind : {kinds...}) {
            m_rpc.setHandler(kind, [post](const ClusterRequest &rpcRequest, const RespondCallback &respond) {
                post([rpcRequest, respond](Part &worker) { worker.handle(rpcRequest, respond); });
            });
        }
    }

private:
    ClusterRpc &m_rpc;
};

} // namespace mdash
