#pragma once

#include "api/problems.h"
#include "client/clusterstatusfeed.h"
#include "models/jobs.h"
#include "widgets/page.h"

namespace mdash::console {

class AvailabilityView;
class ClusterSummary;
class LastDayView;
class NodeCharts;
class ProblemsCard;
class RowsView;

/// Cluster overview: headline, the chain, the problems, the last day, summary, metrics, and recent events.
class OverviewPage final : public Page
{
    Q_OBJECT

public:
    OverviewPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    /// @p object is the name of a node.
    void showObject(const QString &object) override;
    /// Starts a job that saves the page as a PDF, with all rows of its tables.
    void savePdf(const QString &path);

private:
    QWidget *createContent();
    void addPdfAction();
    void follow();
    void recordResponse();
    void followNodes();
    void showHealth();
    void showCluster(const ClusterReport &cluster);

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    Banner *m_health;
    AvailabilityView *m_availability;
    LastDayView *m_lastDay;
    ClusterSummary *m_summary;
    ProblemsCard *m_problems;
    std::optional<ProblemList> m_list; // empty after a failure
    NodeCharts *m_charts;
    KeyedModel m_nodes, m_events;
    RowsView *m_nodesView, *m_eventsView;
    QString m_pendingSelection; // name of the node to select once it is listed
};

} // namespace mdash::console
