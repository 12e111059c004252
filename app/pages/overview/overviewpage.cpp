#include "pages/overview/overviewpage.h"

#include "client/servertext.h"
#include "models/clusterrows.h"
#include "models/texts.h"
#include "widgets/banner.h"
#include "widgets/chart.h"
#include "widgets/clustermap.h"
#include "widgets/rowsview.h"

#include <QDateTime>
#include <QFrame>
#include <QGridLayout>
#include <QLabel>
#include <QScrollArea>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qint64 shownMs = 3'600'000, stepMs = 15'000;

/// Of one node, with a gap where it did not measure.
ChartLine lineOf(const QString &name, int number, const std::vector<QPointF> &points, double factor)
{
    ChartLine line{.name = name, .colour = u"series-%1"_s.arg(number + 1), .points = {}};
    for (const QPointF &point : points) {
        if (!line.points.empty() && point.x() - line.points.back().x() > 3.5 * stepMs)
            line.points.emplace_back(point.x(), std::nan(""));
        line.points.emplace_back(point.x(), point.y() * factor);
    }
    return line;
}

} // namespace

OverviewPage::OverviewPage(ClusterClient &client, ClusterNews &news, QWidget *parent)
    : Page({u"overview"_s, tr("Overview"), {}, u"gauge"_s}, parent), m_client(client), m_news(news), m_health(new Banner(this)),
      m_map(new ClusterMap(this)), m_nodes(nodeColumns()), m_findings(findingColumns()), m_events(eventColumns()),
      m_nodesView(new RowsView(m_nodes, this)), m_findingsView(new RowsView(m_findings, this))
{
    auto *events = new RowsView(m_events, this);
    m_nodesView->setWideColumn(1);
    m_nodesView->setAccessibleName(tr("Nodes"));
    events->setWideColumn(2);
    events->setAccessibleName(tr("Events"));
    events->setEmptyText(tr("Nothing has happened yet."));
    events->sortByColumn(0, Qt::DescendingOrder);
    m_findingsView->setWideColumn(1);
    m_findingsView->setAccessibleName(tr("Findings"));
    for (RowsView *view : {m_nodesView, m_findingsView})
        view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    m_findingsView->hide();
    body().addWidget(m_health);
    body().addWidget(m_map);
    body().addWidget(makeCharts());
    body().addWidget(m_nodesView);
    body().addWidget(m_findingsView);
    body().addWidget(events, 1);
    connect(&news, &ClusterNews::changed, this, &OverviewPage::follow);
    followNodes();
}

void OverviewPage::followNodes()
{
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

QWidget *OverviewPage::makeCharts()
{
    auto *charts = new QWidget(this);
    auto *grid = new QGridLayout(charts);
    grid->setContentsMargins({});
    grid->setSpacing(10);
    addFigure(*grid, tr("Requests/s"), "md_http_requests_total", 1, true);
    addFigure(*grid, tr("Latency p95, ms"), "md_http_request_p95_seconds", 1000, false);
    addFigure(*grid, tr("CPU, %"), "process_cpu_seconds_total", 100, true);
    addFigure(*grid, tr("Memory, MB"), "process_resident_memory_bytes", 1e-6, false);
    return charts;
}

void OverviewPage::addFigure(QGridLayout &grid, const QString &title, const std::string &metric, double factor, bool isCounter)
{
    auto *frame = new QFrame(this);
    frame->setFrameShape(QFrame::StyledPanel);
    frame->setAutoFillBackground(true);
    frame->setBackgroundRole(QPalette::Base);
    auto *layout = new QGridLayout(frame);
    layout->setContentsMargins(10, 6, 6, 2);
    auto *heading = new QLabel(title, frame);
    QFont strong = heading->font();
    strong.setWeight(QFont::DemiBold);
    heading->setFont(strong);
    auto *newest = new QLabel(frame);
    Chart *chart = Chart::make(frame);
    chart->setMinimumHeight(112);
    chart->setAccessibleName(title);
    layout->addWidget(heading, 0, 0);
    layout->addWidget(newest, 0, 1, Qt::AlignRight);
    layout->addWidget(chart, 1, 0, 1, 2);
    const auto count = static_cast<int>(m_figures.size());
    grid.addWidget(frame, 0, count);
    grid.setColumnStretch(count, 1);
    m_figures.push_back({metric, factor, isCounter, chart, newest});
}

void OverviewPage::refresh()
{
    m_news.refresh();
    if (QDateTime::currentMSecsSinceEpoch() - m_figuresAt >= stepMs)
        askForFigures();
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
    if (m_figuresAt > 0)
        setReady();
}

void OverviewPage::askForFigures()
{
    const qint64 to = QDateTime::currentMSecsSinceEpoch(), from = to - shownMs;
    QStringList names;
    for (const Figure &figure : m_figures)
        names.append(QString::fromStdString(figure.metric));
    const QString path = u"/api/cluster/metrics?names=%1&from=%2&to=%3&step=%4"_s.arg(names.join(u',')).arg(from).arg(to).arg(stepMs);
    m_client.ask<MetricReport>({.path = path}, this, [this, to](const Result<MetricReport> &metrics) {
        if (!metrics)
            return setFailed(metrics.error());
        m_figuresAt = to;
        m_metrics = *metrics;
        showFigures();
        if (m_news.cluster())
            setReady();
    });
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
    QStringList order;
    for (const MemberReport &node : cluster.nodes)
        order.append(node.name);
    if (std::exchange(m_order, order) != order)
        showFigures(); // lines take the colours of the table
    const auto ready =
        std::count_if(cluster.nodes.begin(), cluster.nodes.end(), [](const MemberReport &node) { return node.state == "ready"_L1; });
    Q_EMIT badgeChanged({tr("%1 of %2").arg(ready).arg(cluster.nodes.size()), state == State::Ok ? State::None : state});
}

void OverviewPage::showFigures()
{
    const qint64 to = m_figuresAt, from = to - shownMs;
    for (const Figure &figure : m_figures) {
        NodePoints nodes = pointsOf(m_metrics, figure.metric);
        if (figure.isCounter)
            nodes = growthOf(nodes);
        ChartContent content{.from = from, .to = to, .lines = {}, .unit = {.id = "short"}, .min = 0};
        double sum = 0, most = 0;
        for (const auto &[name, points] : nodes) {
            const auto number = std::max<qsizetype>(0, m_order.indexOf(name));
            content.lines.push_back(lineOf(name, static_cast<int>(number), points, figure.factor));
            const bool isNow = !points.empty() && static_cast<double>(to) - points.back().x() < 3.5 * stepMs;
            const double value = isNow ? points.back().y() * figure.factor : 0;
            sum += value;
            most = std::max(most, value);
        }
        figure.chart->show(content);
        figure.newest->setText(numberText(figure.metric == "md_http_request_p95_seconds" ? most : sum, 1)); // times do not add up
    }
}

} // namespace mdash::console

#include "moc_overviewpage.cpp"
