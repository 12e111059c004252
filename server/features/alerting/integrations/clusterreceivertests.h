#pragma once

#include "features/alerting/integrations/integrationsfeature.h"
#include "features/operations/nodes/clusterrpcreplies.h"

namespace mdash {

/// Tests a stored integration from every node of the cluster.
class ClusterReceiverTestsWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<ClusterRpc, IntegrationsWorker>;
    ClusterReceiverTestsWorker(WorkerBase &worker, Dependencies deps)
        : m_node(worker.node), m_integrations(deps.get<IntegrationsWorker>()), m_replies(worker, deps.get<ClusterRpc>())
    {}

    void declare(Router &router) override;
    /// This node's part of a test: sends a test notification, or only connects to the integration's hosts.
    void handle(const ClusterRequest &rpcRequest, const RespondCallback &respond);

private:
    Reply testFromEachNode(ClusterRequest::Kind kind, const Request &request, const Principal &caller);

    const NodeBase &m_node;
    IntegrationsWorker &m_integrations;
    ClusterRpcReplies m_replies;
};

using ClusterReceiverTestsNode =
    ClusterRpcHandler<ClusterReceiverTestsWorker, ClusterRequest::Kind::ReceiverTest, ClusterRequest::Kind::ReceiverConnectivity>;

} // namespace mdash
