#pragma once

#include "client/clusterstatusfeed.h"
#include "models/jobs.h"
#include "widgets/page.h"

class QAbstractButton;

namespace mdash::console {

class AvailabilityView;
class ClusterSummary;
class LastDayView;
class NodeCharts;
class RowsView;
class SurvivalCard;

/// Cluster overview: health message, the chain and its last day, summary, survival checks, metrics, and recent events.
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
    void showWarnings();
    void showCluster(const ClusterReport &cluster);

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    Banner *m_health;
    AvailabilityView *m_availability;
    LastDayView *m_lastDay;
    ClusterSummary *m_summary;
    SurvivalCard *m_survival;
    NodeCharts *m_charts;
    KeyedModel m_nodes, m_warnings, m_events;
    RowsView *m_nodesView, *m_warningsView, *m_eventsView;
    QAbstractButton *m_crashesLink;
    QString m_pendingSelection; // name of the node to select once it is listed
};

} // namespace mdash::console
