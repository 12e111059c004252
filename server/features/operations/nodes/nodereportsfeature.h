#pragma once

#include "features/operations/live/livefeature.h"
#include "features/operations/nodes/clusterrpcreplies.h"
#include "features/operations/nodes/nodereportbuilder.h"
#include "features/operations/nodes/nodesfeature.h"

namespace mdash {

/// The routes below /api/cluster that query nodes.
class NodeReportsWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<LiveNode, QueriesNode, ClusterRpc, NodesWorker>;
    NodeReportsWorker(WorkerBase &worker, Dependencies deps)
        : m_responses(worker.node, deps.get<NodesWorker>().store, deps.get<LiveNode>(), deps.get<ClusterRpc>(),
                      deps.get<QueriesNode>().running()),
          m_replies(worker, deps.get<ClusterRpc>()), m_node(worker.node), m_nodes(deps.get<NodesWorker>().service)
    {}
    void declare(Router &router) override; // nodereportsroutes.cpp
    void handle(const ClusterRequest &rpcRequest, const RespondCallback &respond) { respond(m_responses.handle(rpcRequest)); }

private:
    Reply queries(const Request &request, const Principal &caller);
    Reply cancelQuery(const Request &request, const Principal &caller);
    Reply log(const Request &request, const Principal &caller);
    Reply diagnostics(const Request &request, const Principal &caller);
    Reply requestFromNode(const QString &nodeId, ClusterRequest rpcRequest, std::function<Result<Response>(const std::string &)> respond);

    NodeReportBuilder m_responses;
    ClusterRpcReplies m_replies;
    NodeBase &m_node;
    NodesService &m_nodes;
};

using NodeReportsNode =
    ClusterRpcHandler<NodeReportsWorker, ClusterRequest::Kind::Connectivity, ClusterRequest::Kind::Live, ClusterRequest::Kind::Log,
                      ClusterRequest::Kind::Diagnostics, ClusterRequest::Kind::Queries, ClusterRequest::Kind::CancelQuery>;

} // namespace mdash
