#pragma once

#include "api/codec/describedjson.h"
#include "api/nodereports.h"
#include "features/datasources/queries/sourceloads.h"
#include "features/operations/nodes/clusterrpc.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

/// Empty if that node did not respond or its response cannot be parsed.
template<class NodeResponse>
[[nodiscard]] std::optional<NodeResponse> responseOfNode(const ClusterRpc::Responses &responses, const QString &nodeId)
{
    const auto found = responses.find(nodeId);
    auto result = readResponse<NodeResponse>(found == responses.end() ? std::string_view() : found->second);
    return result ? std::optional(*std::move(result)) : std::nullopt;
}

/// Finishes on any thread.
[[nodiscard]] QFuture<ClusterRpc::Responses> responsesTo(ClusterRpc &rpc, ClusterRequest rpcRequest);

/// A node's response to a request to test another server. Includes @p ms if the test was timed.
[[nodiscard]] std::string healthResponseOf(bool isHealthy, const UserText &message, std::optional<double> ms = {},
                                           const SourceLoads::Load &load = {}, bool isPartial = false);

/// Builds HTTP replies that wait for a cluster call without occupying a worker. One per worker.
class ClusterRpcReplies
{
public:
    ClusterRpcReplies(WorkerBase &worker, ClusterRpc &rpc) : m_node(worker.node), m_database(worker.database), m_rpc(rpc) {}

    /// Applies @p respond to the responses of the nodes in `rpcRequest.to`.
    [[nodiscard]] Reply after(ClusterRequest rpcRequest, std::function<Result<Response>(const ClusterRpc::Responses &)> respond);
    /// A Report with `nodes`: the `id` and `name` of each live node, and its `answer` if it responded.
    template<class Report>
    [[nodiscard]] Reply reportOfAll(ClusterRequest rpcRequest)
    {
        return afterAll(std::move(rpcRequest), [](const std::vector<NamedNode> &nodes, const ClusterRpc::Responses &responses) {
            Report report;
            using NodeResponse = typename decltype(report.nodes.front().result)::value_type;
            for (const NamedNode &node : nodes)
                report.nodes.push_back({node.id, node.name, responseOfNode<NodeResponse>(responses, node.id)});
            return jsonOf(report);
        });
    }
    /// A SourceHealthReport, built from responses in the format of healthResponseOf().
    [[nodiscard]] Reply healthOfAll(ClusterRequest rpcRequest);

    using WriteReport = std::function<std::string(const std::vector<NamedNode> &, const ClusterRpc::Responses &)>;
    [[nodiscard]] Reply afterAll(ClusterRequest rpcRequest, WriteReport write);

private:
    NodeBase &m_node;
    Database &m_database;
    ClusterRpc &m_rpc;
};

} // namespace mdash
