#pragma once

#include "api/nodereports.h"
#include "client/clusterclient.h"
#include "pages/nodes/nodetab.h"

class QComboBox;

namespace mdash::console {

class TailView;

/// The tail of the selected node's log, filtered by minimum level.
class LogTab final : public NodeTab
{
    Q_OBJECT

public:
    LogTab(ClusterClient &client, QWidget *parent);
    void refresh(const ClusterReport &cluster, const MemberReport &selected) override;

private:
    void restart();
    void fetch();
    void append(const NodeLogReport &log);

    ClusterClient &m_client;
    QComboBox *m_level;
    TailView *m_tail;
    QString m_nodeId;
    qint64 m_newest = 0; // number of the last line received
    int m_tailNumber = 0; // incremented when the node or the level changes
    bool m_isFetching = false; // a request for the current tail is in flight
};

} // namespace mdash::console
