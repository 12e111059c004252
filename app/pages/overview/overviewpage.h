#pragma once

#include "client/clusternews.h"
#include "models/nodefigures.h"
#include "widgets/page.h"

class QLabel;

namespace mdash::console {

class Chart;
class ClusterMap;
class RowsView;

/// How the cluster is: a sentence, its nodes, their figures over the last hour, and what happened last.
class OverviewPage final : public Page
{
    Q_OBJECT

public:
    OverviewPage(ClusterClient &client, ClusterNews &news, QWidget *parent = nullptr);

    void refresh() override;
    /// The name of a node.
    void showObject(const QString &object) override;

private:
    struct Figure
    {
        std::string metric;
        double factor = 1;
        bool isCounter = false;
        Chart *chart = nullptr;
        QLabel *newest = nullptr; // of all nodes
    };

    [[nodiscard]] QWidget *makeCharts();
    void addFigure(class QGridLayout &grid, const QString &title, const std::string &metric, double factor, bool isCounter);
    void follow();
    void followNodes();
    void showCluster(const ClusterReport &cluster);
    void showFigures();
    void askForFigures();

    ClusterClient &m_client;
    ClusterNews &m_news;
    Banner *m_health;
    ClusterMap *m_map;
    KeyedModel m_nodes, m_findings, m_events;
    RowsView *m_nodesView, *m_findingsView;
    QString m_wanted; // to select when it is there
    std::vector<Figure> m_figures;
    QStringList m_order; // names of the nodes: the number of a line is the place in it
    MetricReport m_metrics;
    qint64 m_figuresAt = 0; // epoch ms
};

} // namespace mdash::console
