#pragma once

#include "api/nodereports.h"
#include "client/clusterclient.h"
#include "models/keyedmodel.h"
#include "pages/nodes/nodetab.h"

class QLabel;

namespace mdash::console {

class NodeMatrix;

/// Which node reaches the database, Redis, the other nodes, each data source and each receiver. Those two are checked when the tab first
/// comes up and on request, since each check is a query or a connection at each node.
class ReachTab final : public NodeTab
{
    Q_OBJECT

public:
    ReachTab(ClusterClient &client, QWidget *parent);
    void look(const ClusterReport &cluster, const MemberReport &selected) override;

private:
    /// Of a server outside the cluster.
    struct Check
    {
        QString row;
        Cell title;
        QString path;
    };

    void showReach(const ReachAtNode &node);
    void checkOutside();
    void begin(const std::vector<Check> &checks);
    void checkNext();

    ClusterClient &m_client;
    NodeMatrix *m_matrix;
    QLabel *m_checkedAt;
    QList<Check> m_unchecked;
    int m_checking = 0;
    bool m_isAsking = false;
};

} // namespace mdash::console
