#pragma once

#include "client/clusterstatusfeed.h"
#include "models/jobs.h"
#include "widgets/banner.h"
#include "widgets/page.h"

class QTabWidget;

namespace mdash::console {

class FilterBar;
class MetricsTab;
class RestartPrompt;
class RowsView;

/// The table of nodes with their actions, and detail tabs for the selected node.
class NodesPage final : public Page
{
    Q_OBJECT

public:
    NodesPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    /// @p name is that of a node, or `tab:crashes`.
    void showObject(const QString &name) override;
    /// Starts a job that saves the diagnostics of the selected node.
    void saveDiagnostics(const QString &path);

private:
    void createActions(FilterBar &bar);
    void createRestartActions(FilterBar &bar);
    void createTabs();
    void follow();
    void selectRequested();
    void showSelected();
    void refreshTab();
    void confirmDrain();
    void submit(const QString &verb, const QString &title);
    [[nodiscard]] const MemberReport *selected() const;

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    KeyedModel m_nodes;
    Banner *m_prompt; // confirmation for the selected node
    Banner *m_drainProblems = new Banner(this);
    RowsView *m_view;
    QTabWidget *m_tabs;
    MetricsTab *m_metrics;
    RestartPrompt *m_restartPrompt;
    QAction *m_restart = nullptr, *m_drain = nullptr, *m_resume = nullptr, *m_diagnostics = nullptr;
    QString m_pendingSelection; // name of the node to select once the table is loaded
};

} // namespace mdash::console
