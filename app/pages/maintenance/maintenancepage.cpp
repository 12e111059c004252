#include "pages/maintenance/maintenancepage.h"

#include "models/writerequests.h"
#include "pages/maintenance/taskrows.h"
#include "widgets/card.h"
#include "widgets/filterbar.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

MaintenancePage::MaintenancePage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : Page({u"maintenance"_s, tr("Cluster jobs"), {}, u"rotate-ccw"_s, u"nodes"_s}, parent), m_client(client), m_statusFeed(statusFeed),
      m_jobs(jobs), m_tasks(taskColumns()), m_periodic(periodicJobColumns()), m_tasksView(new RowsView(m_tasks, this)),
      m_steps(new LaneChart(LaneChart::Axis::None, this)), m_result(hintLabel({}, this)), m_periodicView(new RowsView(m_periodic, this)),
      m_showsAll(new QCheckBox(tr("Also show background jobs that have not failed"), this))
{
    createActions();
    createLayout();
    m_progressPoll.setSingleShot(true);
    m_progressPoll.setInterval(1s);
    connect(&m_progressPoll, &QTimer::timeout, this, &MaintenancePage::fetchTasks);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, &MaintenancePage::showPeriodicJobs);
    connect(m_showsAll, &QCheckBox::toggled, this, &MaintenancePage::showPeriodicJobs);
    showPeriodicJobs();
}

void MaintenancePage::showPeriodicJobs()
{
    const auto &cluster = m_statusFeed.cluster();
    std::vector<JobReport> jobs = cluster && isVisible() ? cluster->jobs : std::vector<JobReport>();
    std::erase_if(jobs, [this](const JobReport &job) { return !m_showsAll->isChecked() && job.result != ClusterTask::failed; });
    m_periodic.setRows(periodicJobRows(jobs));
    m_filter->setVisible(!jobs.empty());
    m_periodicView->setVisible(!jobs.empty());
}

void MaintenancePage::createActions()
{
    m_cancel = addAction(icon(u"x"_s), tr("Cancel running job"), this,
                         [this] { submit(m_cancel->text(), u"/api/cluster/tasks/%1/cancel"_s.arg(m_runningId)); });
    m_runNow = addAction(icon(u"play"_s), tr("Run now"), this, [this] {
        const QString name = m_periodicView->selectedKeys().value(0);
        submit(tr("Start the job %1").arg(name), u"/api/cluster/jobs/%1/run"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(name))));
    });
    for (QAction *action : {m_cancel, m_runNow})
        changesCluster(action)->setEnabled(false);
    addPageAction(m_cancel);
}

void MaintenancePage::createLayout()
{
    m_tasksView->setAccessibleName(tr("Restarts and backups"));
    m_tasksView->setEmptyText(tr("The restarts and backups of all administrators will appear here."));
    m_tasksView->setRootIsDecorated(true);
    m_tasksView->sortByColumn(1, Qt::DescendingOrder);
    m_periodicView->setAccessibleName(tr("Background jobs"));
    for (RowsView *view : {m_tasksView, m_periodicView}) {
        view->setWideColumn(5);
        view->setSelectionMode(QAbstractItemView::SingleSelection);
        connect(view, &RowsView::selectionMoved, this, &MaintenancePage::showSelected);
    }
    m_result->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_filter = new FilterBar(*m_periodicView, tr("Filter the background jobs"), this);
    m_filter->add(m_runNow);
    m_steps->setAccessibleName(tr("Steps of the restart"));
    m_steps->hide();
    body().addWidget(m_tasksView, 1);
    body().addWidget(m_steps);
    body().addWidget(m_result);
    body().addWidget(m_showsAll);
    body().addWidget(m_filter);
    body().addWidget(m_periodicView, 1);
}

void MaintenancePage::refresh()
{
    m_statusFeed.refresh();
    fetchTasks();
}

void MaintenancePage::fetchTasks()
{
    m_client.fetch<ClusterTaskList>({.path = u"/api/cluster/tasks"_s}, this,
                                    [this](const Result<ClusterTaskList> &list) { list ? showTasks(*list) : setFailed(list.error()); });
}

void MaintenancePage::showTasks(const ClusterTaskList &list)
{
    m_listed = list.tasks;
    m_tasks.setRows(taskRows(list.tasks));
    const auto running = std::ranges::find(list.tasks, QString(ClusterTask::running), &ClusterTask::state);
    const qint64 id = running == list.tasks.end() ? 0 : running->id;
    if (std::exchange(m_runningId, id) != id && m_tasksView->selectKey(QString::number(id)))
        m_tasksView->expand(m_tasksView->currentIndex());
    m_cancel->setEnabled(id != 0);
    if (id != 0 && isVisible())
        m_progressPoll.start();
    const bool hasLastFailed = !list.tasks.empty() && list.tasks.front().state == ClusterTask::failed;
    Q_EMIT badgeChanged(id != 0 || hasLastFailed ? Badge{u"1"_s, id != 0 ? State::Info : State::Warning} : Badge());
    showSelected();
    setReady();
}

void MaintenancePage::showSelected()
{
    m_result->setText(m_tasksView->selectedValues().value(0).toString());
    const QModelIndex row = m_tasksView->selectionModel()->selectedRows().value(0);
    const qint64 id = (row.parent().isValid() ? row.parent() : row).data(KeyedModel::KeyRole).toLongLong();
    const auto task = id == 0 ? m_listed.begin() : std::ranges::find(m_listed, id, &ClusterTask::id);
    if (task != m_listed.end() && task->kind == ClusterTask::restart) {
        const std::vector<LaneChart::Lane> lanes = restartLanes(*task);
        m_steps->setLanes(lanes, 0, lanes.empty() ? 0 : std::ssize(lanes.front().bands));
    }
    m_steps->setVisible(task != m_listed.end() && task->kind == ClusterTask::restart);
    m_runNow->setEnabled(!m_periodicView->selectedKeys().isEmpty());
}

void MaintenancePage::submit(const QString &title, const QString &path)
{
    runBatch(m_client, m_jobs, this, title, {{title, ApiCall::submit("POST", path)}}, [this](const BatchResults &) { refresh(); });
}

} // namespace mdash::console

#include "moc_maintenancepage.cpp"
