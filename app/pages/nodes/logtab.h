#pragma once

#include "api/nodereports.h"
#include "client/clusterclient.h"
#include "pages/nodes/nodetab.h"

class QComboBox;

namespace mdash::console {

class TailView;

/// The tail of the selected node's log, from a level on.
class LogTab final : public NodeTab
{
    Q_OBJECT

public:
    LogTab(ClusterClient &client, QWidget *parent);
    void look(const ClusterReport &cluster, const MemberReport &selected) override;

private:
    void beginAnew();
    void ask();
    void append(const NodeLogReport &log);

    ClusterClient &m_client;
    QComboBox *m_level;
    TailView *m_tail;
    QString m_nodeId;
    qint64 m_newest = 0; // number of a line
    int m_tailNumber = 0; // another one for each node and level
    bool m_isAsking = false; // for this tail
};

} // namespace mdash::console
