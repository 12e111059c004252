#include "pages/overview/overviewpage.h"

#include "languages/servertexts.h"
#include "models/clusterrows.h"
#include "models/texts.h"
#include "pages/overview/availabilityview.h"
#include "pages/overview/clustermap.h"
#include "pages/overview/clustersummary.h"
#include "pages/overview/lastdayview.h"
#include "pages/overview/linkbutton.h"
#include "pages/overview/printablereport.h"
#include "widgets/banner.h"
#include "widgets/databasehostscard.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"
#include "widgets/nodecharts.h"
#include "widgets/rowsview.h"
#include "widgets/survivalcard.h"

#include <QAction>
#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

OverviewPage::OverviewPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : Page({u"overview"_s, tr("Overview"), {}, u"gauge"_s}, parent), m_client(client), m_statusFeed(statusFeed), m_jobs(jobs),
      m_health(new Banner(this)), m_availability(new AvailabilityView(client, statusFeed, this)), m_lastDay(new LastDayView(client, this)),
      m_summary(new ClusterSummary(client, this)), m_survival(new SurvivalCard(client, statusFeed, jobs, this)),
      m_charts(new NodeCharts(client, NodeCharts::Choice::Overview, this)), m_nodes(nodeColumns()), m_warnings(warningColumns()),
      m_events(eventColumns()), m_nodesView(new RowsView(m_nodes, this)), m_warningsView(new RowsView(m_warnings, this)),
      m_eventsView(new RowsView(m_events, this)), m_crashesLink(new LinkButton(tr("Show crash reports"), this))
{
    m_nodesView->setWideColumn(0);
    m_nodesView->setAccessibleName(tr("Nodes"));
    m_eventsView->setWideColumn(2);
    m_eventsView->setAccessibleName(tr("Events"));
    m_eventsView->setEmptyText(tr("Cluster events will appear here."));
    m_eventsView->sortByColumn(0, Qt::DescendingOrder);
    m_warningsView->showInFull();
    m_warningsView->setAccessibleName(tr("Cluster warnings"));
    m_nodesView->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_eventsView->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_eventsView->setMinimumHeight(m_eventsView->sizeHint().height());
    m_warningsView->hide();
    m_crashesLink->hide();
    addPdfAction();
    body().addWidget(m_health);
    m_health->shareLine(Banner::Subject::Page);
    body().addWidget(createContent(), 1);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, &OverviewPage::follow);
    connect(m_charts, &NodeCharts::failed, this, &OverviewPage::recordResponse);
    connect(m_charts, &NodeCharts::responseReceived, this, &OverviewPage::recordResponse);
    connect(m_summary, &ClusterSummary::responseReceived, this, [this] {
        showHealth();
        showWarnings();
        if (progress() == Progress::Loading)
            recordResponse();
    });
    connect(m_summary, &ClusterSummary::pageRequested, this, [this](const QString &id) {
        Q_EMIT pageRequested(id, id == "alerting/ha"_L1 && m_summary->undelivered() > 0 ? u"problems"_s : QString());
    });
    connect(m_survival, &SurvivalCard::changeStored, this, &OverviewPage::refresh);
    connect(m_crashesLink, &LinkButton::clicked, this, [this] { Q_EMIT pageRequested(u"nodes"_s, u"tab:crashes"_s); });
    followNodes();
}

/// The content scrolls, so that warnings do not make the window higher than the screen.
QWidget *OverviewPage::createContent()
{
    auto *top = new QHBoxLayout;
    top->addWidget(m_lastDay, 3);
    top->addWidget(m_summary, 2);
    auto *column = new QVBoxLayout(new QWidget(this));
    column->setContentsMargins({});
    column->setSpacing(10);
    m_availability->addDetail(m_lastDay->table());
    column->addWidget(new DatabaseHostsCard(m_statusFeed, this));
    column->addWidget(m_availability);
    column->addWidget(m_warningsView);
    column->addWidget(m_crashesLink);
    column->addLayout(top);
    column->addWidget(m_survival);
    column->addWidget(m_charts);
    column->addWidget(m_nodesView);
    column->addWidget(m_eventsView, 1);
    return scrollable(column->parentWidget());
}

void OverviewPage::addPdfAction()
{
    QAction *pdf = addAction(icon(u"file-text"_s), tr("Save as PDF…"), this, [this] {
        chooseFileToWrite(this, tr("Save the overview"), u"overview.pdf"_s, [this](const QString &path) { savePdf(path); });
    });
    pdf->setShortcut(QKeySequence::Print);
    addPageAction(pdf);
}

void OverviewPage::savePdf(const QString &path)
{
    const QString time = exactTimeText(respondedAt());
    PrintableReport report(tr("Overview"));
    report.addText(respondedAt() > 0 ? tr("Reported by %1 on %2.").arg(m_client.state().nodeName, time) : tr("No data was received."));
    report.addText(m_health->accessibleName());
    report.addImage(m_availability->map());
    report.addImage(*m_lastDay);
    report.addImage(*m_summary);
    report.addImage(*m_charts);
    if (const RowsView *checks = m_survival->view(); !checks->isHidden())
        report.addTable(checks->accessibleName(), checks->rows());
    for (const RowsView *view :
         std::initializer_list<const RowsView *>{&m_availability->parts(), m_nodesView, m_warningsView, m_eventsView})
        report.addTable(view->accessibleName(), view->rows());
    const auto end = [jobs = QPointer(&m_jobs), path,
                      job = m_jobs.start(tr("Save the overview to %1").arg(path))](const Result<void> &saved) {
        if (jobs)
            saved ? jobs->finish(job, tr("Saved to %1.").arg(path)) : jobs->fail(job, saved.error());
    };
    QThreadPool::globalInstance()->start([report, path, end] {
        QMetaObject::invokeMethod(QCoreApplication::instance(), [end, saved = report.savePdf(path)] { end(saved); }, Qt::QueuedConnection);
    });
}

void OverviewPage::followNodes()
{
    connect(m_availability, &AvailabilityView::pageRequested, this, &Page::pageRequested);
    connect(m_availability, &AvailabilityView::responseReceived, this, [this] {
        if (progress() == Progress::Loading)
            recordResponse();
    });
    connect(m_nodesView, &RowsView::selectionMoved, this, [this] {
        const QString name = m_nodesView->selectionModel()->selectedRows().value(0).data().toString();
        Q_EMIT objectChanged(name, name);
    });
    connect(m_nodesView, &RowsView::activated, this,
            [this](const QModelIndex &index) { Q_EMIT pageRequested(u"nodes"_s, index.siblingAtColumn(0).data().toString()); });
}

void OverviewPage::showObject(const QString &object)
{
    const QModelIndex found = m_nodes.match(m_nodes.index(0, 0), Qt::DisplayRole, object, 1, Qt::MatchExactly).value(0);
    m_pendingSelection = m_nodesView->selectKey(found.data(KeyedModel::KeyRole).toString()) ? QString() : object;
}

void OverviewPage::refresh()
{
    m_statusFeed.refresh();
    m_availability->refresh();
    m_charts->refresh();
    m_summary->refresh();
    m_client.fetch<SurvivalReport>({.path = u"/api/cluster/checks"_s}, this, [this](const Result<SurvivalReport> &report) {
        m_survival->showReport(report);
        m_summary->refreshNotifications(report);
    });
    m_client.fetch<EventList>({.path = u"/api/cluster/events?limit=50"_s}, this, [this](const Result<EventList> &events) {
        showOutcome(*m_eventsView, events);
        if (events)
            m_events.setRows(eventRows(*events));
        m_lastDay->refresh(events && !events->events.empty() ? events->events.back().id : 0);
    });
}

void OverviewPage::follow()
{
    m_summary->showDatabase(databaseCell(m_statusFeed));
    showHealth();
    if (m_statusFeed.cluster())
        showCluster(*m_statusFeed.cluster());
    if (m_statusFeed.error())
        setFailed(*m_statusFeed.error());
    else
        recordResponse();
}

void OverviewPage::recordResponse()
{
    if (m_statusFeed.isCurrent() && isVisible() && m_availability->hasResponse() && m_charts->hasResponse() && m_summary->hasResponses())
        setReady();
}

/// Without a current report, the window's banner or the page's error shows the reason.
void OverviewPage::showHealth()
{
    if (!m_statusFeed.isCurrent())
        return m_health->clear();
    const State state = stateOfHealth(m_statusFeed.cluster()->health);
    const QString word = state == State::Ok ? tr("Up.") : state == State::Degraded ? tr("Degraded.") : tr("Down.");
    const QString message = serverText(m_statusFeed.cluster()->message.text);
    if (m_summary->undelivered() == 0)
        return m_health->showMessage(state, word, message);
    m_health->showMessage(state == State::Ok ? State::Warning : state, word,
                          message + u' ' + tr("Undelivered notifications: %L1.").arg(m_summary->undelivered()));
}

void OverviewPage::showCluster(const ClusterReport &cluster)
{
    m_nodes.setRows(nodeRows(cluster));
    if (!m_pendingSelection.isEmpty())
        showObject(std::exchange(m_pendingSelection, {}));
    showWarnings();
    m_crashesLink->setVisible(std::ranges::any_of(cluster.warnings, [](const ClusterWarningReport &warning) {
        return warning.kind == "repeated-crashes"_L1 || warning.kind == "work-refused"_L1;
    }));
    m_charts->showNodes(cluster);
}

void OverviewPage::showWarnings()
{
    std::vector<Row> warnings = warningRows(m_statusFeed.cluster().value_or(ClusterReport()));
    if (m_summary->undelivered() > 0) // the banner reports them, and a check has the advice
        std::erase_if(warnings, [](const Row &row) { return row.key == "notifications-undelivered"_L1; });
    m_warnings.setRows(warnings);
    m_warningsView->setVisible(!warnings.empty());
}

} // namespace mdash::console

#include "moc_overviewpage.cpp"
