#include "pages/overview/overviewpage.h"

#include "client/servertext.h"
#include "models/clusterrows.h"
#include "pages/overview/clustersummary.h"
#include "pages/overview/paperreport.h"
#include "widgets/banner.h"
#include "widgets/clustermap.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"
#include "widgets/nodecharts.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QDateTime>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

OverviewPage::OverviewPage(ClusterClient &client, ClusterNews &news, Jobs &jobs, QWidget *parent)
    : Page({u"overview"_s, tr("Overview"), {}, u"gauge"_s}, parent), m_client(client), m_news(news), m_jobs(jobs),
      m_health(new Banner(this)), m_map(new ClusterMap(this)), m_summary(new ClusterSummary(client, this)),
      m_charts(new NodeCharts(client, NodeCharts::Choice::Overview, this)), m_nodes(nodeColumns()), m_findings(findingColumns()),
      m_events(eventColumns()), m_nodesView(new RowsView(m_nodes, this)), m_findingsView(new RowsView(m_findings, this)),
      m_eventsView(new RowsView(m_events, this))
{
    m_nodesView->setWideColumn(1);
    m_nodesView->setAccessibleName(tr("Nodes"));
    m_eventsView->setWideColumn(2);
    m_eventsView->setAccessibleName(tr("Events"));
    m_eventsView->setEmptyText(tr("Nothing has happened yet."));
    m_eventsView->sortByColumn(0, Qt::DescendingOrder);
    m_findingsView->setWideColumn(1);
    m_findingsView->setAccessibleName(tr("Findings"));
    for (RowsView *view : {m_nodesView, m_findingsView})
        view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    m_findingsView->hide();
    body().addLayout(makeHead());
    auto *top = new QHBoxLayout;
    top->setSpacing(16);
    top->addWidget(m_map, 1);
    top->addWidget(m_summary);
    body().addLayout(top);
    body().addWidget(m_charts);
    body().addWidget(m_nodesView);
    body().addWidget(m_findingsView);
    body().addWidget(m_eventsView, 1);
    connect(&news, &ClusterNews::changed, this, &OverviewPage::follow);
    connect(m_charts, &NodeCharts::failed, this, &OverviewPage::setFailed);
    connect(m_charts, &NodeCharts::answered, this, &OverviewPage::noteAnswer);
    connect(m_summary, &ClusterSummary::answered, this, [this] {
        if (progress() == Progress::Loading)
            noteAnswer();
    });
    connect(m_summary, &ClusterSummary::pageWanted, this, [this](const QString &id) { Q_EMIT pageWanted(id, {}); });
    followNodes();
}

QLayout *OverviewPage::makeHead()
{
    QAction *pdf = addAction(icon(u"file-text"_s), tr("Save as PDF…"), this, [this] {
        chooseFileToWrite(this, tr("Save the overview"), u"overview.pdf"_s, [this](const QString &path) { savePdf(path); });
    });
    pdf->setShortcut(QKeySequence::Print);
    auto *button = new QToolButton(this);
    button->setDefaultAction(pdf);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    auto *head = new QHBoxLayout;
    head->addWidget(m_health, 1);
    head->addWidget(button, 0, Qt::AlignRight);
    return head;
}

void OverviewPage::savePdf(const QString &path)
{
    const QString time = QLocale().toString(QDateTime::fromMSecsSinceEpoch(answeredAt()), QLocale::LongFormat);
    PaperReport report(tr("Overview"));
    report.addText(answeredAt() > 0 ? tr("As %1 saw it on %2.").arg(m_client.state().nodeName, time) : tr("No answer."));
    report.addText(m_health->accessibleName());
    report.addPicture(*m_map);
    report.addPicture(*m_summary);
    report.addPicture(*m_charts);
    for (const RowsView *view : {m_nodesView, m_findingsView, m_eventsView})
        report.addTable(view->accessibleName(), view->rows());
    const auto end = [jobs = QPointer(&m_jobs), job = m_jobs.start(tr("Save the overview to %1").arg(path))](const Result<void> &saved) {
        if (jobs)
            saved ? jobs->finish(job) : jobs->fail(job, saved.error());
    };
    QThreadPool::globalInstance()->start([report, path, end] {
        QMetaObject::invokeMethod(
            QCoreApplication::instance(), [end, saved = report.savePdf(path)] { end(saved); }, Qt::QueuedConnection);
    });
}

void OverviewPage::followNodes()
{
    connect(m_map, &ClusterMap::nodeClicked, this, [this](const QString &name) { Q_EMIT pageWanted(u"nodes"_s, name); });
    connect(m_nodesView, &RowsView::selectionMoved, this, [this] {
        const QString name = m_nodesView->selectionModel()->selectedRows().value(0).data().toString();
        Q_EMIT objectChanged(name, name);
    });
    connect(m_nodesView, &RowsView::activated, this,
            [this](const QModelIndex &index) { Q_EMIT pageWanted(u"nodes"_s, index.siblingAtColumn(0).data().toString()); });
}

void OverviewPage::showObject(const QString &object)
{
    const QModelIndex found = m_nodes.match(m_nodes.index(0, 0), Qt::DisplayRole, object, 1, Qt::MatchExactly).value(0);
    m_wanted = m_nodesView->selectKey(found.data(KeyedModel::KeyRole).toString()) ? QString() : object;
}

void OverviewPage::refresh()
{
    m_news.refresh();
    m_charts->refresh();
    m_summary->refresh();
    m_client.ask<EventList>({.path = u"/api/cluster/events?limit=50"_s}, this, [this](const Result<EventList> &events) {
        if (events)
            m_events.setRows(eventRows(*events));
    });
}

void OverviewPage::follow()
{
    if (m_news.error())
        return setFailed(*m_news.error());
    showCluster(*m_news.cluster());
    noteAnswer();
}

void OverviewPage::noteAnswer()
{
    if (m_news.cluster() && m_charts->hasAnswer() && m_summary->hasAnswers())
        setReady();
}

void OverviewPage::showCluster(const ClusterReport &cluster)
{
    const State state = stateOfHealth(cluster.health);
    const QString word = state == State::Ok ? tr("Up.") : state == State::Degraded ? tr("Degraded.") : tr("Down.");
    m_health->say(state, word, serverText(cluster.sentence.text));
    m_map->show(cluster);
    m_nodes.setRows(nodeRows(cluster));
    if (!m_wanted.isEmpty())
        showObject(std::exchange(m_wanted, {}));
    m_findings.setRows(findingRows(cluster));
    m_findingsView->setVisible(!cluster.findings.empty());
    m_charts->showNodes(cluster);
    const auto ready =
        std::count_if(cluster.nodes.begin(), cluster.nodes.end(), [](const MemberReport &node) { return node.state == "ready"_L1; });
    Q_EMIT badgeChanged({tr("%1 of %2").arg(ready).arg(cluster.nodes.size()), state == State::Ok ? State::None : state});
}

} // namespace mdash::console

#include "moc_overviewpage.cpp"
