#pragma once

#include "api/nodereports.h"
#include "client/clusterclient.h"
#include "models/keyedmodel.h"
#include "pages/nodes/nodetab.h"

#include <QDeadlineTimer>

class QLabel;

namespace mdash::console {

class NodeMatrix;

/// Connectivity from each node to the database, Redis, the other nodes, each data source and each receiver. Data sources and receivers are
/// checked every two minutes, when the nodes change and on request, because each check costs a query or a connection on every node.
class ConnectivityTab final : public NodeTab
{
    Q_OBJECT

public:
    ConnectivityTab(ClusterClient &client, QWidget *parent);
    void refresh(const ClusterReport &cluster, const MemberReport &selected) override;

private:
    /// A check of a server outside the cluster.
    struct Check
    {
        QString row;
        Cell title;
        QString path;
    };

    void showConnectivity(const ConnectivityAtNode &node);
    void checkOutside();
    void begin(const std::vector<Check> &checks);
    void checkNext();

    ClusterClient &m_client;
    NodeMatrix *m_matrix;
    QLabel *m_checkedAt;
    QList<Check> m_unchecked;
    QDeadlineTimer m_outsideIsOld;
    int m_checking = 0;
    bool m_isFetching = false;
};

} // namespace mdash::console
