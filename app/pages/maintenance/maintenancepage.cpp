#include "pages/maintenance/maintenancepage.h"

#include "models/writerequests.h"
#include "pages/maintenance/backupdownload.h"
#include "pages/maintenance/taskrows.h"
#include "widgets/card.h"
#include "widgets/filechoice.h"
#include "widgets/filterbar.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

MaintenancePage::MaintenancePage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : Page({u"maintenance"_s, tr("Maintenance"), tr("System"), u"rotate-ccw"_s}, parent), m_client(client), m_statusFeed(statusFeed),
      m_jobs(jobs), m_tasks(taskColumns()), m_periodic(periodicJobColumns()), m_tasksView(new RowsView(m_tasks, this)),
      m_result(hintLabel({}, this)),
      m_backupHint(hintLabel(
          tr("Backups hold password hashes. To download them here, set [database] backup_api_enabled = true on all nodes."), this)),
      m_periodicView(new RowsView(m_periodic, this))
{
    createActions();
    createLayout();
    m_progressPoll.setSingleShot(true);
    m_progressPoll.setInterval(1s);
    connect(&m_progressPoll, &QTimer::timeout, this, &MaintenancePage::fetchTasks);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, [this] {
        if (const auto &cluster = m_statusFeed.cluster(); cluster && isVisible())
            m_periodic.setRows(periodicJobRows(cluster->jobs));
    });
}

void MaintenancePage::createActions()
{
    m_backUp = addAction(icon(u"download"_s), tr("Back up…"), this, &MaintenancePage::chooseBackupFile);
    m_cancel = addAction(icon(u"x"_s), tr("Cancel running job"), this,
                         [this] { submit(m_cancel->text(), u"/api/cluster/tasks/%1/cancel"_s.arg(m_runningId)); });
    m_runNow = addAction(icon(u"play"_s), tr("Run now"), this, [this] {
        const QString name = m_periodicView->selectedKeys().value(0);
        submit(tr("Start the job %1").arg(name), u"/api/cluster/jobs/%1/run"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(name))));
    });
    for (QAction *action : {m_backUp, m_cancel, m_runNow})
        changesCluster(action)->setEnabled(false);
    for (QAction *action : {m_backUp, m_cancel})
        addPageAction(action);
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
    m_backupHint->hide();
    auto *filter = new FilterBar(*m_periodicView, tr("Filter the background jobs"), this);
    filter->add(m_runNow);
    body().addWidget(m_backupHint);
    body().addWidget(m_tasksView, 1);
    body().addWidget(m_result);
    body().addWidget(new Heading(m_periodicView->accessibleName(), this));
    body().addWidget(filter);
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
    m_tasks.setRows(taskRows(list.tasks));
    const auto running = std::ranges::find(list.tasks, QString(ClusterTask::running), &ClusterTask::state);
    const qint64 id = running == list.tasks.end() ? 0 : running->id;
    if (std::exchange(m_runningId, id) != id && m_tasksView->selectKey(QString::number(id)))
        m_tasksView->expand(m_tasksView->currentIndex());
    m_backUp->setEnabled(id == 0 && list.backupAllowed);
    m_cancel->setEnabled(id != 0);
    m_backupHint->setVisible(!list.backupAllowed);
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
    m_runNow->setEnabled(!m_periodicView->selectedKeys().isEmpty());
}

void MaintenancePage::chooseBackupFile()
{
    const QString name = u"metrics-dashboard-%1.backup"_s.arg(QDate::currentDate().toString(Qt::ISODate));
    chooseFileToWrite(this, tr("Save a backup"), name, [this](const QString &path) {
        downloadBackup(m_client, m_jobs, path);
        m_progressPoll.start();
    });
}

void MaintenancePage::submit(const QString &title, const QString &path)
{
    runBatch(m_client, m_jobs, this, title, {{title, ApiCall::submit("POST", path)}}, [this](const BatchResults &) { refresh(); });
}

} // namespace mdash::console

#include "moc_maintenancepage.cpp"
