#pragma once

#include "pages/nodes/nodetab.h"
#include "widgets/card.h"
#include "widgets/nodecharts.h"

namespace mdash::console {

/// Charts of the selected node's key metrics, with the other nodes in the background.
class MetricsTab final : public NodeTab
{
public:
    MetricsTab(ClusterClient &client, QWidget *parent) : NodeTab(parent), m_charts(new NodeCharts(client, NodeCharts::Choice::Node, this))
    {
        body().addWidget(scrollable(m_charts), 1);
        connect(m_charts, &NodeCharts::failed, this, &MetricsTab::showProblem);
        connect(m_charts, &NodeCharts::responseReceived, this, &MetricsTab::clearProblem);
    }

    void refresh(const ClusterReport &cluster, const MemberReport &selected) override
    {
        m_charts->showNodes(cluster, selected.name);
        m_charts->refresh();
    }
    [[nodiscard]] const NodeCharts &charts() const { return *m_charts; }

private:
    NodeCharts *m_charts;
};

} // namespace mdash::console
