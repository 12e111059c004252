#pragma once

#include "api/clustertasks.h"
#include "client/clusterstatusfeed.h"
#include "models/jobs.h"
#include "widgets/page.h"

#include <QCheckBox>
#include <QLabel>

namespace mdash::console {

class FilterBar;
class LaneChart;
class RowsView;

/// Lists the jobs of the whole cluster.
class MaintenancePage final : public Page
{
    Q_OBJECT

public:
    MaintenancePage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override { fetchTasks(); }

private:
    void createActions();
    void createLayout();
    void fetchTasks();
    void showTasks(const ClusterTaskList &list);
    void showPeriodicJobs();
    void showSelected();
    void submit(const QString &title, const QString &path);

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    KeyedModel m_tasks, m_periodic;
    RowsView *m_tasksView;
    LaneChart *m_steps;
    std::vector<ClusterTask> m_listed; // newest first
    QLabel *m_result;
    RowsView *m_periodicView;
    QCheckBox *m_showsAll;
    FilterBar *m_filter = nullptr;
    QAction *m_cancel = nullptr, *m_runNow = nullptr;
    QTimer m_progressPoll;
    qint64 m_runningId = 0;
};

} // namespace mdash::console
