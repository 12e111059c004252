#pragma once

#include "api/nodereports.h"
#include "features/operations/nodes/clusterrequest.h"
#include "platform/feature/nodebase.h"

namespace mdash {

class LiveNode;
class ClusterRpc;
class NodesStore;
class RunningQueries;

/// Builds this node's responses to cluster requests. One per worker.
class NodeReportBuilder
{
public:
    NodeReportBuilder(NodeBase &node, NodesStore &store, const LiveNode &live, const ClusterRpc &rpc, RunningQueries &queries)
        : m_node(node), m_store(store), m_live(live), m_rpc(rpc), m_queries(queries)
    {}

    /// Returns JSON: NodeConnectivity, LiveStats, NodeLogReport, NodeInternals, NodeQueries, or whether a query was cancelled.
    [[nodiscard]] std::string handle(const ClusterRequest &rpcRequest);

private:
    [[nodiscard]] NodeConnectivity connectivity();
    [[nodiscard]] NodeLogReport log(const ClusterRequest &rpcRequest) const;

    NodeBase &m_node;
    NodesStore &m_store;
    const LiveNode &m_live;
    const ClusterRpc &m_rpc;
    RunningQueries &m_queries;
};

} // namespace mdash
