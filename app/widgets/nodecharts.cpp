#include "widgets/nodecharts.h"

#include "models/texts.h"
#include "widgets/chart.h"

#include <QDateTime>
#include <QFrame>
#include <QGridLayout>
#include <QLabel>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qint64 chartedMs = 3'600'000, chartStepMs = 15'000;

/// Of one node, with a gap where it did not measure.
ChartLine lineOfNode(const QString &name, int number, const std::vector<QPointF> &points, double factor)
{
    ChartLine line{.name = name, .colour = u"series-%1"_s.arg(number + 1), .points = {}};
    for (const QPointF &point : points) {
        if (!line.points.empty() && point.x() - line.points.back().x() > 3.5 * chartStepMs)
            line.points.emplace_back(point.x(), std::nan(""));
        line.points.emplace_back(point.x(), point.y() * factor);
    }
    return line;
}

const QString messagesMetric = u"md_notify_sent_total"_s; // nodes of older releases refuse the name

std::vector<NodeFigure> figuresFor(NodeCharts::Choice choice)
{
    using Kind = NodeFigure::Kind;
    const NodeFigure requests{NodeCharts::tr("Requests/s"), "md_http_requests_total", 1, Kind::Counter};
    const NodeFigure latency{NodeCharts::tr("Latency p95, ms"), "md_http_request_p95_seconds", 1000, Kind::Time};
    if (choice == NodeCharts::Choice::Overview)
        return {requests,
                latency,
                {NodeCharts::tr("Query errors, %"), "md_query_errors_total", 100, Kind::Share, "md_queries_total"},
                {NodeCharts::tr("Notifications/min"), messagesMetric.toStdString(), 60, Kind::Counter}};
    return {requests,
            latency,
            {NodeCharts::tr("CPU, %"), "process_cpu_seconds_total", 100, Kind::Counter},
            {NodeCharts::tr("Memory, MB"), "process_resident_memory_bytes", 1e-6, Kind::Level},
            {NodeCharts::tr("Database statements/s"), "md_db_statements_total", 1, Kind::Counter},
            {NodeCharts::tr("Connections"), "md_http_connections", 1, Kind::Level}};
}

NodePoints pointsOfFigure(const MetricReport &metrics, const NodeFigure &figure)
{
    NodePoints points = pointsOf(metrics, figure.metric);
    switch (figure.kind) {
    case NodeFigure::Kind::Counter: return growthOf(points);
    case NodeFigure::Kind::Share: return sharesOf(growthOf(points), growthOf(pointsOf(metrics, figure.whole)));
    default: return points;
    }
}

} // namespace

NodeCharts::NodeCharts(ClusterClient &client, Choice choice, QWidget *parent)
    : QWidget(parent), m_client(client), m_hasLegends(choice == Choice::Node)
{
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setSpacing(10);
    const int columns = choice == Choice::Node ? 3 : 4;
    for (int place = 0; const NodeFigure &figure : figuresFor(choice)) {
        grid->addWidget(makeCard(figure), place / columns, place % columns);
        grid->setColumnStretch(place++ % columns, 1);
    }
    std::vector<Chart *> charts;
    std::ranges::transform(m_cards, std::back_inserter(charts), &Card::chart);
    Chart::link(charts);
    m_drawing.setSingleShot(true);
    connect(&m_drawing, &QTimer::timeout, this, &NodeCharts::drawNext);
}

QWidget *NodeCharts::makeCard(const NodeFigure &figure)
{
    auto *frame = new QFrame(this);
    frame->setFrameShape(QFrame::StyledPanel);
    frame->setAutoFillBackground(true);
    frame->setBackgroundRole(QPalette::Base);
    auto *layout = new QGridLayout(frame);
    layout->setContentsMargins(10, 6, 6, 2);
    auto *heading = new QLabel(figure.title, frame);
    QFont strong = heading->font();
    strong.setWeight(QFont::DemiBold);
    heading->setFont(strong);
    auto *newest = new QLabel(frame);
    Chart *chart = Chart::make(frame);
    chart->setMinimumHeight(112);
    chart->setAccessibleName(figure.title);
    layout->addWidget(heading, 0, 0);
    layout->addWidget(newest, 0, 1, Qt::AlignRight);
    layout->addWidget(chart, 1, 0, 1, 2);
    layout->setRowStretch(1, 1);
    m_cards.push_back({figure, chart, newest});
    return frame;
}

void NodeCharts::refresh()
{
    const qint64 to = QDateTime::currentMSecsSinceEpoch();
    if (to - m_answeredAt < chartStepMs)
        return;
    QStringList names;
    for (const Card &card : m_cards)
        names << QString::fromStdString(card.figure.metric) << QString::fromStdString(card.figure.whole);
    names.removeAll(QString());
    ask(names, to);
}

void NodeCharts::ask(const QStringList &names, qint64 to)
{
    const QString path =
        u"/api/cluster/metrics?names=%1&from=%2&to=%3&step=%4"_s.arg(names.join(u',')).arg(to - chartedMs).arg(to).arg(chartStepMs);
    m_client.ask<MetricReport>({.path = path}, this, [this, names, to](const Result<MetricReport> &metrics) {
        if (QStringList older = names; !metrics && metrics.error().code == ErrorCode::InvalidInput && older.removeOne(messagesMetric))
            return ask(older, to);
        if (!metrics)
            return Q_EMIT failed(metrics.error());
        m_answeredAt = to;
        m_metrics = *metrics;
        drawInTurns();
    });
}

void NodeCharts::showNodes(const ClusterReport &cluster, const QString &chosen)
{
    QStringList order;
    for (const MemberReport &node : cluster.nodes)
        order.append(node.name);
    if (order == m_order && chosen == m_chosen)
        return;
    m_order = order;
    m_chosen = chosen;
    drawInTurns();
}

void NodeCharts::drawInTurns()
{
    m_drawn = 0;
    if (m_answeredAt > 0)
        m_drawing.start(0);
}

void NodeCharts::drawNext()
{
    draw(m_cards.at(m_drawn++));
    if (m_drawn < m_cards.size())
        return m_drawing.start(5); // it is painted meanwhile
    m_hasAnswer = true;
    Q_EMIT answered();
}

void NodeCharts::draw(const Card &card)
{
    const NodeFigure &figure = card.figure;
    const NodePoints nodes = pointsOfFigure(m_metrics, figure);
    const bool addsUp = figure.kind == NodeFigure::Kind::Level || figure.kind == NodeFigure::Kind::Counter;
    ChartContent content{.from = m_answeredAt - chartedMs, .to = m_answeredAt, .lines = {}, .unit = {.id = "short"}, .min = 0};
    content.hasLegend = m_hasLegends && nodes.size() > 1;
    std::optional<double> newest;
    for (const auto &[name, points] : nodes) {
        const auto number = std::max<qsizetype>(0, m_order.indexOf(name));
        ChartLine &line = content.lines.emplace_back(lineOfNode(name, static_cast<int>(number), points, figure.factor));
        if (!m_chosen.isEmpty())
            line.width = name == m_chosen ? 2.5 : 0.75;
        const bool isNow = !points.empty() && static_cast<double>(m_answeredAt) - points.back().x() < 3.5 * chartStepMs;
        if (!isNow || (!m_chosen.isEmpty() && name != m_chosen))
            continue;
        const double value = points.back().y() * figure.factor;
        newest = addsUp ? newest.value_or(0) + value : std::max(newest.value_or(0), value);
    }
    card.chart->show(content);
    card.newest->setText(numberText(newest, 1));
}

} // namespace mdash::console

#include "moc_nodecharts.cpp"
