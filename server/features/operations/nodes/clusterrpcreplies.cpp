#include "features/operations/nodes/clusterrpcreplies.h"

#include "api/sourcereports.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "platform/cluster/nodesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::string healthResponseOf(bool isHealthy, const UserText &message, std::optional<double> ms, const SourceLoads::Load &load,
                             bool isPartial)
{
    return jsonOf(SourceHealthAtNode{{},
                                     isHealthy ? u"OK"_s : u"ERROR"_s,
                                     keepIdIfUnchanged(message, message.left(1'000).remove(QChar::Null)),
                                     ms,
                                     load.queries,
                                     load.errors,
                                     load.p95Ms,
                                     isPartial});
}

QFuture<ClusterRpc::Responses> responsesTo(ClusterRpc &rpc, ClusterRequest rpcRequest)
{
    const auto promise = std::make_shared<QPromise<ClusterRpc::Responses>>();
    promise->start();
    auto future = promise->future();
    rpc.call(std::move(rpcRequest), [promise](ClusterRpc::Responses responses) {
        promise->addResult(std::move(responses));
        promise->finish();
    });
    return future;
}

Reply ClusterRpcReplies::after(ClusterRequest rpcRequest, std::function<Result<Response>(const ClusterRpc::Responses &)> respond)
{
    return thenOn(m_node.computations.executor(), responsesTo(m_rpc, std::move(rpcRequest)), std::move(respond));
}

Reply ClusterRpcReplies::afterAll(ClusterRequest rpcRequest, WriteReport write)
{
    const auto cluster = TRY(NodesStore(m_database).state());
    std::vector<NamedNode> nodes;
    for (const ClusterNode &node : cluster.nodes) {
        if (!node.isLive() && node.id != m_node.nodeId)
            continue;
        nodes.push_back({node.id, node.name});
        rpcRequest.to.append(node.id);
    }
    return after(std::move(rpcRequest), [nodes, write = std::move(write)](const ClusterRpc::Responses &responses) {
        return Response::json(write(nodes, responses));
    });
}

Reply ClusterRpcReplies::healthOfAll(ClusterRequest rpcRequest)
{
    return afterAll(std::move(rpcRequest), [](const std::vector<NamedNode> &nodes, const ClusterRpc::Responses &responses) {
        const SourceHealthAtNode silent{
            {}, u"SILENT"_s, userText("nodes.noResponse", u"The node did not respond: it is busy or disconnected."_s)};
        SourceHealthReport report;
        for (const NamedNode &node : nodes)
            report.nodes.emplace_back(responseOfNode<SourceHealthAtNode>(responses, node.id).value_or(silent)).name = node.name;
        std::ranges::sort(report.nodes, {}, &SourceHealthAtNode::name);
        return jsonOf(report);
    });
}

} // namespace mdash
