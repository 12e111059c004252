#include "pages/overview/lastdayview.h"

#include "models/texts.h"
#include "widgets/freshness.h"
#include "widgets/lanechart.h"
#include "widgets/rowsview.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Cell spanCell(const TimelineSpan &span, const QString &upText)
{
    switch (span.kind) {
    case TimelineSpan::Kind::Up: return {upText, {}, State::Ok};
    case TimelineSpan::Kind::Draining: return {LastDayView::tr("Draining"), {}, State::Degraded};
    case TimelineSpan::Kind::Stopped: return {LastDayView::tr("Shut down"), {}, State::Disabled};
    case TimelineSpan::Kind::Down: return {LastDayView::tr("Down"), {}, State::Down};
    case TimelineSpan::Kind::OutageMode: return {LastDayView::tr("Outage mode"), {}, State::Warning};
    case TimelineSpan::Kind::Failover: return {LastDayView::tr("Failover to %1").arg(span.detail), {}, State::Info};
    case TimelineSpan::Kind::Late: return {LastDayView::tr("Late or failed: %1").arg(span.detail), {}, State::Warning};
    case TimelineSpan::Kind::Unknown: break;
    }
    return {LastDayView::tr("Unknown"), {}, State::Unknown};
}

/// Problems are drawn last, so that one of a few seconds stays visible in a day.
LaneChart::Lane laneOfSpans(const QString &name, const TimelineSpans &spans, const QString &upText)
{
    LaneChart::Lane lane{name};
    for (const TimelineSpan &span : spans) {
        Cell cell = spanCell(span, upText);
        cell.tip = cell.text + u": "_s + timeText(span.from) + (span.to > span.from ? u" – "_s + timeText(span.to) : QString());
        lane.bands.push_back({span.from, span.to, cell});
    }
    std::ranges::stable_sort(lane.bands, {}, [](const LaneChart::Band &band) {
        return std::pair(band.state.state != State::Ok, band.state.state == State::Info);
    });
    return lane;
}

} // namespace

LastDayView::LastDayView(ClusterClient &client, QWidget *parent)
    : Card({}, parent), m_client(client), m_chart(new LaneChart(LaneChart::Axis::Time, this)), m_note(hintLabel({}, this)),
      m_rows({{u"from"_s, tr("Since")}, {u"part"_s, tr("Part")}, {u"state"_s, tr("State")}, {u"duration"_s, tr("Duration"), true}}),
      m_table(new RowsView(m_rows, this))
{
    m_chart->setAccessibleName(tr("The last day"));
    m_chart->setAccessibleDescription(tr("The details have this as a table."));
    m_table->setAccessibleName(tr("The last day"));
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_table->sortByColumn(0, Qt::DescendingOrder);
    body().setContentsMargins(10, 4, 10, 6);
    body().addWidget(m_chart, 1);
    body().addWidget(m_note);
    m_note->hide();
}

void LastDayView::refresh(qint64 lastEventId)
{
    if (std::exchange(m_lastEventId, lastEventId) == lastEventId && !m_next.hasExpired())
        return;
    m_next.setRemainingTime(std::chrono::seconds(30));
    m_client.fetch<ClusterTimeline>({.path = u"/api/cluster/timeline"_s}, this, [this](const Result<ClusterTimeline> &timeline) {
        showOutcome(*m_chart, timeline);
        m_chart->setVisible(timeline || m_rows.rowCount() > 0);
        m_note->setVisible(!timeline);
        if (timeline)
            return showTimeline(*timeline);
        m_note->setText(QString(timeline.error().detail));
        m_next.setRemainingTime(0);
    });
}

/// A cluster that is younger than a day gets the whole width.
void LastDayView::showTimeline(const ClusterTimeline &timeline)
{
    constexpr qint64 shortestRangeMs = 600'000;
    std::vector<LaneChart::Lane> lanes;
    lanes.reserve(timeline.nodes.size() + 2);
    for (const NodeTimeline &node : timeline.nodes)
        lanes.push_back(laneOfSpans(node.name, node.spans, tr("Up")));
    lanes.push_back(laneOfSpans(tr("Database"), timeline.database, tr("Up")));
    lanes.push_back(laneOfSpans(tr("Notifications"), timeline.notifications, tr("None late")));
    qint64 from = timeline.to - shortestRangeMs;
    std::vector<Row> rows;
    for (const LaneChart::Lane &lane : lanes) {
        for (const auto &[begin, end, cell] : lane.bands) {
            from = std::min(from, begin);
            rows.push_back(
                {QString::number(rows.size()), {{timeText(begin), begin}, {lane.name}, cell, {durationText(end - begin), end - begin}}});
        }
    }
    m_rows.setRows(rows);
    m_chart->setLanes(std::move(lanes), from, timeline.to);
}

} // namespace mdash::console

#include "moc_lastdayview.cpp"
