#pragma once

#include "client/clusterclient.h"
#include "pages/nodes/nodetab.h"

namespace mdash::console {

class NodeMatrix;

/// Each node asked at its own address, past balancer and database: whether it is ready, and how it sees the cluster.
class AllNodesTab final : public NodeTab
{
    Q_OBJECT

public:
    AllNodesTab(ClusterClient &client, QWidget *parent);
    void look(const ClusterReport &cluster, const MemberReport &selected) override;

private:
    void ask(const MemberReport &node, const QString &address);
    void showReadiness(const QString &nodeId, const NodeOutcome &outcome);
    void showView(const QString &nodeId, const NodeOutcome &outcome);

    ClusterClient &m_client;
    NodeMatrix *m_matrix;
    QSet<QString> m_asked; // ids of nodes whose answer is awaited
};

} // namespace mdash::console
