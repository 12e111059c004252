#pragma once

#include "api/nodereports.h"
#include "client/clusterclient.h"
#include "pages/nodes/nodetab.h"

class QLabel;

namespace mdash::console {

class NodeMatrix;

/// Which node reaches the database, Redis, the other nodes and each data source. Data sources are checked when the tab first comes up
/// and on request, since each check is a query at each node.
class ReachTab final : public NodeTab
{
    Q_OBJECT

public:
    ReachTab(ClusterClient &client, QWidget *parent);
    void look(const ClusterReport &cluster, const MemberReport &selected) override;

private:
    void showReach(const ReachAtNode &node);
    void checkSources();
    void checkNextSource();

    ClusterClient &m_client;
    NodeMatrix *m_matrix;
    QLabel *m_checkedAt;
    QStringList m_unchecked; // uids
    int m_checking = 0;
    bool m_isAsking = false;
};

} // namespace mdash::console
