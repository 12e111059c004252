#include "widgets/nodecharts.h"

#include "models/clusterrows.h"
#include "models/texts.h"
#include "widgets/card.h"
#include "widgets/chart.h"
#include "widgets/rangechoice.h"
#include "widgets/statelabel.h"

#include <QDateTime>
#include <QGridLayout>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr std::chrono::hours storedByNodes{24};

qint64 chartStepMs(qint64 rangeMs)
{
    constexpr qint64 sampleIntervalMs = 15'000, maxPoints = 480;
    return std::max(sampleIntervalMs, rangeMs / maxPoints);
}

/// Builds one node's line, with gaps where samples are missing.
ChartLine lineOfNode(const QString &name, const QString &colour, const std::vector<QPointF> &points, double factor, double maxGapMs)
{
    ChartLine line{.name = name, .colour = colour, .points = {}};
    for (const QPointF &point : points) {
        if (!line.points.empty() && point.x() - line.points.back().x() > maxGapMs)
            line.points.emplace_back(point.x(), std::nan(""));
        line.points.emplace_back(point.x(), point.y() * factor);
    }
    return line;
}

std::vector<NodeMetric> metricsFor(NodeCharts::Choice choice)
{
    using Kind = NodeMetric::Kind;
    const NodeMetric requests{NodeCharts::tr("Requests/s"), "md_http_requests_total", 1, Kind::Counter};
    const NodeMetric latency{NodeCharts::tr("Latency p95, ms"), "md_http_request_p95_seconds", 1000, Kind::Time};
    if (choice == NodeCharts::Choice::Overview)
        return {requests,
                latency,
                {NodeCharts::tr("Query errors, %"), "md_query_errors_total", 100, Kind::Share, "md_queries_total"},
                {NodeCharts::tr("Notifications/min"), "md_notify_sent_total", 60, Kind::Counter}};
    return {requests,
            latency,
            {NodeCharts::tr("CPU, %"), "process_cpu_seconds_total", 100, Kind::Counter},
            {NodeCharts::tr("Memory, MB"), "process_resident_memory_bytes", 1e-6, Kind::Level},
            {NodeCharts::tr("Database statements/s"), "md_db_statements_total", 1, Kind::Counter},
            {NodeCharts::tr("Connections"), "md_http_connections", 1, Kind::Level}};
}

NodePoints pointsOfMetric(const MetricReport &metrics, const NodeMetric &metric)
{
    NodePoints points = pointsOf(metrics, metric.metric);
    switch (metric.kind) {
    case NodeMetric::Kind::Counter: return growthOf(points);
    case NodeMetric::Kind::Share: return sharesOf(growthOf(points), growthOf(pointsOf(metrics, metric.whole)));
    default: return points;
    }
}

} // namespace

NodeCharts::NodeCharts(ClusterClient &client, Choice choice, QWidget *parent)
    : QWidget(parent), m_client(client), m_range(createRangeChoice(this, storedByNodes))
{
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setSpacing(10);
    const int columns = choice == Choice::Node ? 3 : 4;
    m_range->setCurrentIndex(m_range->findData(u"now-60m"_s));
    connect(m_range, &QComboBox::currentIndexChanged, this, [this] {
        for (const Tile &card : m_cards)
            card.chart->resetZoom();
        refresh();
    });
    grid->addWidget(m_range, 0, 0, 1, columns, Qt::AlignRight);
    for (int position = 0; const NodeMetric &metric : metricsFor(choice)) {
        grid->addWidget(createCard(metric), 1 + position / columns, position % columns);
        grid->setColumnStretch(position++ % columns, 1);
    }
    std::vector<Chart *> charts;
    std::ranges::transform(m_cards, std::back_inserter(charts), &Tile::chart);
    Chart::link(charts);
    m_drawing.setSingleShot(true);
    connect(&m_drawing, &QTimer::timeout, this, &NodeCharts::drawNext);
}

QWidget *NodeCharts::createCard(const NodeMetric &metric)
{
    auto *frame = new Card({}, this);
    frame->body().setContentsMargins(10, 6, 6, 2);
    frame->body().setSpacing(2);
    auto *heading = new Heading(metric.title, frame);
    heading->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *newest = new StateLabel(frame);
    auto *head = new QHBoxLayout;
    head->addWidget(heading, 1);
    head->addWidget(newest);
    Chart *chart = Chart::build(frame);
    chart->setMinimumHeight(92);
    chart->setAccessibleName(metric.title);
    frame->body().addLayout(head);
    frame->body().addWidget(chart, 1);
    m_cards.push_back({metric, chart, newest});
    return frame;
}

void NodeCharts::refresh()
{
    const qint64 to = QDateTime::currentMSecsSinceEpoch();
    constexpr qint64 maxAgeMs = 60'000;
    if (m_rangeMs == chosenRangeMs(*m_range) && to - m_respondedAt < std::min(chartStepMs(m_rangeMs), maxAgeMs))
        return;
    QStringList names;
    for (const Tile &card : m_cards)
        names << QString::fromStdString(card.metric.metric) << QString::fromStdString(card.metric.whole);
    names.removeAll(QString());
    fetch(names, to);
}

void NodeCharts::fetch(const QStringList &names, qint64 to)
{
    const qint64 rangeMs = chosenRangeMs(*m_range);
    const QString path =
        u"/api/cluster/metrics?names=%1&from=%2&to=%3&step=%4"_s.arg(names.join(u',')).arg(to - rangeMs).arg(to).arg(chartStepMs(rangeMs));
    m_client.fetch<MetricReport>({.path = path}, this, [this, to, rangeMs](const Result<MetricReport> &metrics) {
        if (rangeMs != chosenRangeMs(*m_range))
            return;
        if (!metrics)
            return showUnavailable(metrics.error());
        m_respondedAt = to;
        m_rangeMs = rangeMs;
        m_metrics = *metrics;
        drawIncrementally();
    });
}

void NodeCharts::showUnavailable(const Error &error)
{
    m_hasResponse = true;
    for (const Tile &card : m_cards) {
        card.newest->showMessage(State::Unknown, u"–"_s);
        card.newest->setToolTip(plainTip(error.detail));
    }
    Q_EMIT failed(error);
}

void NodeCharts::showNodes(const ClusterReport &cluster, const QString &chosen)
{
    QStringList order;
    for (const MemberReport &node : cluster.nodes)
        order.append(node.name);
    const QStringList down = goneNodes(cluster);
    if (order == m_order && down == m_down && chosen == m_chosen)
        return;
    m_down = down;
    m_order = order;
    m_chosen = chosen;
    drawIncrementally();
}

void NodeCharts::drawIncrementally()
{
    m_drawn = 0;
    if (m_respondedAt > 0)
        m_drawing.start(0);
}

void NodeCharts::drawNext()
{
    draw(m_cards.at(m_drawn++));
    if (m_drawn < m_cards.size())
        return m_drawing.start(5); // allows painting in between
    m_hasResponse = true;
    Q_EMIT responseReceived();
}

void NodeCharts::draw(const Tile &card)
{
    const NodeMetric &metric = card.metric;
    const NodePoints nodes = pointsOfMetric(m_metrics, metric);
    const double maxGapMs = 3.5 * static_cast<double>(chartStepMs(m_rangeMs));
    const bool addsUp = metric.kind == NodeMetric::Kind::Level || metric.kind == NodeMetric::Kind::Counter;
    ChartContent content{.from = m_respondedAt - m_rangeMs, .to = m_respondedAt, .lines = {}, .unit = {.id = "locale"}, .min = 0};
    std::optional<double> newest;
    const auto headline = [&](const std::vector<QPointF> &points) {
        if (!points.empty() && static_cast<double>(m_respondedAt) - points.back().x() < maxGapMs)
            newest = std::max(newest.value_or(0), points.back().y() * metric.factor);
    };
    for (const auto &[name, points] : nodes) {
        const auto number = std::max<qsizetype>(0, m_order.indexOf(name));
        ChartLine &line = content.lines.emplace_back(lineOfNode(name, u"series-%1"_s.arg(number + 1), points, metric.factor, maxGapMs));
        if (!m_chosen.isEmpty())
            line.width = name == m_chosen ? 2.5 : 0.75;
        if (!m_down.contains(name) && (m_chosen.isEmpty() || name == m_chosen))
            headline(points);
    }
    const bool isOfSeveral = m_chosen.isEmpty() && nodes.size() > 1;
    if (isOfSeveral && addsUp) { // the total is a line too, so that the axis covers the headline
        const std::vector<QPointF> total = totalOf(nodes, maxGapMs);
        content.lines.emplace_back(lineOfNode(tr("Total"), u"text"_s, total, metric.factor, maxGapMs)).width = 1;
        NodePoints running = nodes;
        std::erase_if(running, [this](const auto &each) { return m_down.contains(each.first); });
        headline(totalOf(running, maxGapMs));
    }
    card.chart->show(content);
    const QString meaning = addsUp ? tr("Latest value, summed over all nodes") : tr("Highest current value across all nodes");
    card.newest->showMessage(State::None, numberText(newest, 1));
    card.newest->setToolTip(isOfSeveral ? meaning : QString());
}

} // namespace mdash::console

#include "moc_nodecharts.cpp"
