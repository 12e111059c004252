#pragma once

#include "pages/nodes/nodetab.h"
#include "widgets/nodecharts.h"

namespace mdash::console {

/// The selected node's key figures, with those of the others behind them.
class MetricsTab final : public NodeTab
{
public:
    MetricsTab(ClusterClient &client, QWidget *parent) : NodeTab(parent), m_charts(new NodeCharts(client, NodeCharts::Choice::Node, this))
    {
        body().addWidget(m_charts, 1);
        connect(m_charts, &NodeCharts::failed, this, &MetricsTab::sayProblem);
        connect(m_charts, &NodeCharts::answered, this, &MetricsTab::clearProblem);
    }

    void look(const ClusterReport &cluster, const MemberReport &selected) override
    {
        m_charts->showNodes(cluster, selected.name);
        m_charts->refresh();
    }
    [[nodiscard]] const NodeCharts &charts() const { return *m_charts; }

private:
    NodeCharts *m_charts;
};

} // namespace mdash::console
