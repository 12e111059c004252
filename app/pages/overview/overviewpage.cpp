#include "pages/overview/overviewpage.h"

#include "languages/servertexts.h"
#include "models/clusterrows.h"
#include "models/texts.h"
#include "pages/overview/availabilityview.h"
#include "pages/overview/clustermap.h"
#include "pages/overview/clustersummary.h"
#include "pages/overview/hastatuspage.h"
#include "pages/overview/lastdayview.h"
#include "pages/overview/printablereport.h"
#include "widgets/banner.h"
#include "widgets/databasehostscard.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"
#include "widgets/nodecharts.h"
#include "widgets/problemscard.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

OverviewPage::OverviewPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : Page({u"overview"_s, tr("Overview"), {}, u"gauge"_s}, parent), m_client(client), m_statusFeed(statusFeed), m_jobs(jobs),
      m_health(new Banner(this)), m_availability(new AvailabilityView(client, statusFeed, this)), m_lastDay(new LastDayView(client, this)),
      m_summary(new ClusterSummary(client, this)), m_problems(new ProblemsCard(client, statusFeed, jobs, this)),
      m_charts(new NodeCharts(client, NodeCharts::Choice::Overview, this)), m_nodes(nodeColumns()), m_events(eventColumns()),
      m_nodesView(new RowsView(m_nodes, this)), m_eventsView(new RowsView(m_events, this))
{
    m_nodesView->setWideColumn(0);
    m_nodesView->setAccessibleName(tr("Nodes"));
    m_eventsView->setWideColumn(2);
    m_eventsView->setAccessibleName(tr("Events"));
    m_eventsView->setEmptyText(tr("Cluster events will appear here."));
    m_eventsView->sortByColumn(0, Qt::DescendingOrder);
    m_nodesView->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_eventsView->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_eventsView->setMinimumHeight(m_eventsView->sizeHint().height());
    addPdfAction();
    body().addWidget(m_health);
    body().addWidget(createContent(), 1);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, &OverviewPage::follow);
    connect(m_charts, &NodeCharts::failed, this, &OverviewPage::recordResponse);
    connect(m_charts, &NodeCharts::responseReceived, this, &OverviewPage::recordResponse);
    connect(m_summary, &ClusterSummary::responseReceived, this, [this] {
        if (progress() == Progress::Loading)
            recordResponse();
    });
    connect(m_summary, &ClusterSummary::pageRequested, this, [this](const QString &id) {
        Q_EMIT pageRequested(id, id == "alerting/ha"_L1 && m_summary->undelivered() > 0 ? u"problems"_s : QString());
    });
    connect(m_problems, &ProblemsCard::changeStored, this, &OverviewPage::refresh);
    connect(m_problems, &ProblemsCard::crashesRequested, this, [this] { Q_EMIT pageRequested(u"nodes"_s, u"tab:crashes"_s); });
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
    column->addWidget(m_problems);
    column->addLayout(top);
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
    report.addTable(m_problems->view()->accessibleName(), m_problems->view()->rows());
    report.addImage(*m_lastDay);
    report.addImage(*m_summary);
    report.addImage(*m_charts);
    for (const RowsView *view : std::initializer_list<const RowsView *>{&m_availability->parts(), m_nodesView, m_eventsView})
        report.addTable(view->accessibleName(), view->rows());
    m_client.fetch<HaStatus>({.path = u"/api/alerting/ha-status"_s}, this, [this, report, path](const Result<HaStatus> &status) {
        PrintableReport whole = report;
        status ? addHaStatus(whole, *status) : whole.addText(tr("The alert HA status is unknown: %1").arg(status.error().detail));
        whole.saveAsJob(m_jobs, tr("Save the overview to %1").arg(path), path);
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
    m_client.fetch<ProblemList>({.path = u"/api/cluster/problems"_s}, this, [this](const Result<ProblemList> &list) {
        m_list = list ? std::optional(*list) : std::nullopt;
        showHealth();
        m_problems->showList(list);
        m_summary->refreshNotifications(list);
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
    if (!m_statusFeed.databaseFault().isEmpty())
        m_problems->showList(fail(ErrorCode::Unavailable, m_statusFeed.databaseFault()));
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
    const State ofList = m_list ? stateOfLevel(m_list->level) : State::Unknown;
    const bool isAtRisk = ofList == State::Warning || ofList == State::Down;
    const QString word = state == State::Down ? tr("Down.") : state != State::Ok ? tr("Degraded.") : isAtRisk ? tr("At risk.") : tr("Up.");
    const QString message = serverText(m_statusFeed.cluster()->message.text) + u' ' + (m_list ? serverText(m_list->summary) : QString());
    m_health->showMessage(state == State::Ok ? ofList : state, word, message.trimmed());
}

void OverviewPage::showCluster(const ClusterReport &cluster)
{
    m_nodes.setRows(nodeRows(cluster));
    if (!m_pendingSelection.isEmpty())
        showObject(std::exchange(m_pendingSelection, {}));
    m_charts->showNodes(cluster);
}

} // namespace mdash::console

#include "moc_overviewpage.cpp"
