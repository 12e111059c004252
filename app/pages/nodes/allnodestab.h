#pragma once

#include "client/clusterclient.h"
#include "pages/nodes/nodetab.h"

namespace mdash::console {

class NodeMatrix;

/// Queries each node at its own address, bypassing the load balancer. Shows its readiness, even if the database is down, and its view of
/// the cluster.
class AllNodesTab final : public NodeTab
{
    Q_OBJECT

public:
    AllNodesTab(ClusterClient &client, QWidget *parent);
    void refresh(const ClusterReport &cluster, const MemberReport &selected) override;

private:
    void fetch(const MemberReport &node, const QString &address);
    void showReadiness(const QString &nodeId, const NodeOutcome &outcome);
    void showView(const QString &nodeId, const NodeOutcome &outcome);

    ClusterClient &m_client;
    NodeMatrix *m_matrix;
    QSet<QString> m_requested; // ids of the nodes with a request in flight
};

} // namespace mdash::console
