#include "pages/alerting/rules/statetimeline.h"

#include "drawing/ticks.h"
#include "models/texts.h"
#include "pages/alerting/common/instancelabels.h"
#include "widgets/colours.h"
#include "widgets/icons.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

StateTimeline::StateTimeline(QWidget *parent) : QWidget(parent)
{
    setAccessibleName(tr("State timeline"));
    setBackgroundRole(QPalette::Base);
}

void StateTimeline::setChanges(const std::vector<StateChange> &changes, bool isCut, qint64 now, qint64 spanMs)
{
    constexpr qint64 minimum = 60'000;
    const qint64 oldest = changes.empty() ? now : changes.back().at;
    m_to = changes.empty() ? now : std::max(now, changes.front().at + 1'000); // the local clock may be behind the server's
    m_from = m_to - (spanMs > 0 ? spanMs : std::max(minimum, (m_to - oldest) * 11 / 10));
    std::map<std::string, Lane> lanes;
    for (const StateChange &change : changes) {
        Lane &lane = lanes[change.fingerprint];
        if (lane.bands.empty())
            lane = {change.labels, {}, {{0, m_to, {}}}};
        lane.bands.back().from = change.at;
        lane.bands.back().state = alertStateCell(change.to);
        lane.bands.push_back({isCut ? oldest : std::min(m_from, oldest), change.at, alertStateCell(change.from)});
    }
    m_lanes.clear();
    for (auto &[fingerprint, lane] : lanes)
        m_lanes.push_back(std::move(lane));
    nameLanes();
    setAccessibleDescription(tr("Instances: %1. State changes: %2. The History table lists them.").arg(m_lanes.size()).arg(changes.size()));
    setMinimumHeight(laneRect(m_lanes.size()).top() + 4);
    update();
}

/// Names each lane by the labels that distinguish it.
void StateTimeline::nameLanes()
{
    const InstanceLabels shown(m_lanes);
    for (Lane &lane : m_lanes) {
        const QString own = shown.cell(lane.labels).text;
        lane.name = own.isEmpty() ? alertLabelsText(lane.labels) : own;
    }
    std::ranges::stable_sort(m_lanes, {}, &Lane::name);
}

void StateTimeline::mark(qint64 epochMs)
{
    m_marked = epochMs;
    update();
}

int StateTimeline::laneHeight() const
{
    return fontMetrics().height() + 10;
}

/// Excludes the lane's name. The axis is above the first lane.
QRect StateTimeline::laneRect(std::size_t lane) const
{
    const int left = width() / 3;
    return {left, static_cast<int>(lane + 1) * laneHeight(), width() - left - 8, laneHeight() - 3};
}

int StateTimeline::xOf(qint64 epochMs) const
{
    const QRect lane = laneRect(0);
    return lane.left() + static_cast<int>((std::clamp(epochMs, m_from, m_to) - m_from) * lane.width() / (m_to - m_from));
}

/// Returns an empty rectangle if the band is outside the time range. Otherwise it is at least 3 px wide.
QRect StateTimeline::bandRect(std::size_t lane, const Band &band) const
{
    if (band.to <= m_from || band.to <= band.from)
        return {};
    return {xOf(band.from), laneRect(lane).top(), std::max(3, xOf(band.to) - xOf(band.from)), laneRect(lane).height()};
}

void StateTimeline::drawAxis(QPainter &painter) const
{
    const int remaining = fontMetrics().horizontalAdvance(u"Wed 00:00"_s) + 16;
    for (const drawing::Tick &tick : drawing::timeTicks(m_from, m_to, std::clamp(laneRect(0).width() / remaining, 1, 8))) {
        const auto at = static_cast<qint64>(tick.at);
        painter.setPen(colour(palette(), u"border"_s));
        painter.drawLine(xOf(at), 4, xOf(at), laneRect(m_lanes.size()).top());
        painter.setPen(colour(palette(), u"text2"_s));
        if (xOf(at) + 4 + fontMetrics().horizontalAdvance(tick.text) <= width())
            painter.drawText(QRect(xOf(at) + 4, 0, remaining, laneHeight()), Qt::AlignVCenter, tick.text);
    }
}

void StateTimeline::drawBand(QPainter &painter, const QRect &place, const Cell &state) const
{
    constexpr int glyph = 12, gap = 5;
    const StateColours colours = stateColours(palette(), state.state);
    const bool hasGlyph = place.width() >= glyph + 2 * gap;
    painter.fillRect(place, hasGlyph ? colours.background : colours.text);
    painter.fillRect(place.adjusted(0, place.height() - 3, 0, 0), colours.text);
    if (hasGlyph)
        drawState(painter, QRectF(place.left() + gap, place.center().y() - glyph / 2.0, glyph, glyph), state.state, palette());
    const QRect words = place.adjusted(glyph + 2 * gap, 0, -gap, -2);
    painter.setPen(colours.text);
    if (words.width() >= fontMetrics().horizontalAdvance(state.text))
        painter.drawText(words, Qt::AlignVCenter, state.text);
}

void StateTimeline::paintEvent(QPaintEvent *event)
{
    QPainter painter(this);
    if (m_lanes.empty())
        return;
    drawAxis(painter);
    for (std::size_t lane = 0; lane < m_lanes.size(); ++lane) {
        const QRect place = laneRect(lane), name(8, place.top(), place.left() - 16, place.height());
        if (!event->rect().intersects(place.united(name)))
            continue;
        painter.setPen(palette().color(QPalette::Text));
        painter.drawText(name, Qt::AlignVCenter, fontMetrics().elidedText(m_lanes[lane].name.simplified(), Qt::ElideRight, name.width()));
        for (const Band &band : m_lanes[lane].bands) { // older bands are drawn last, so that short ones stay visible
            if (const QRect area = bandRect(lane, band); !area.isEmpty())
                drawBand(painter, area, band.state);
        }
    }
    if (m_marked >= m_from)
        painter.fillRect(xOf(m_marked) - 1, laneHeight() - 4, 2, height(), colour(palette(), u"accent"_s));
}

QString StateTimeline::tipAt(const QPoint &point) const
{
    const auto lane = static_cast<std::size_t>(point.y() / laneHeight() - 1);
    if (lane >= m_lanes.size())
        return {};
    QString state;
    for (const Band &band : m_lanes[lane].bands) {
        if (bandRect(lane, band).contains(point))
            state = u"%1: %2 – %3\n"_s.arg(band.state.text, &band == &m_lanes[lane].bands.back() ? u"…"_s : timeText(band.from),
                                           timeText(band.to));
    }
    return plainTip(state + alertLabelsText(m_lanes[lane].labels));
}

bool StateTimeline::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), tipAt(help->pos()), this);
    return true;
}

} // namespace mdash::console

#include "moc_statetimeline.cpp"
