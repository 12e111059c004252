#include "widgets/lanechart.h"

#include "drawing/ticks.h"
#include "models/texts.h"
#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

LaneChart::LaneChart(Axis axis, QWidget *parent) : QWidget(parent), m_axis(axis) {}

void LaneChart::setLanes(std::vector<Lane> lanes, qint64 from, qint64 to)
{
    m_lanes = std::move(lanes);
    m_from = from;
    m_to = std::max(to, from + 1);
    m_nameWidth = 0;
    for (const Lane &lane : m_lanes)
        m_nameWidth = std::max(m_nameWidth, lane.name.isEmpty() ? 0 : fontMetrics().horizontalAdvance(lane.name.left(200)) + 20);
    setMinimumHeight(laneRect(m_lanes.size()).top());
    update();
}

void LaneChart::mark(qint64 epochMs)
{
    m_marked = epochMs;
    update();
}

/// Excludes the lane's name. The axis is above the first lane.
QRect LaneChart::laneRect(std::size_t lane) const
{
    const int left = std::min(m_nameWidth, width() / 3), height = fontMetrics().height() + 10;
    return {left, (static_cast<int>(lane) + (m_axis == Axis::Time ? 1 : 0)) * height, width() - left - 4, height - 3};
}

int LaneChart::xOf(qint64 value) const
{
    const QRect lane = laneRect(0);
    return lane.left() + static_cast<int>((std::clamp(value, m_from, m_to) - m_from) * lane.width() / (m_to - m_from));
}

/// Returns an empty rectangle if the band is outside the range. Otherwise it is at least 4 px wide.
QRect LaneChart::bandRect(std::size_t lane, const Band &band) const
{
    if (band.to < m_from)
        return {};
    const int gap = m_axis == Axis::None ? 2 : 0;
    return {xOf(band.from), laneRect(lane).top(), std::max(4, xOf(band.to) - xOf(band.from) - gap), laneRect(lane).height()};
}

void LaneChart::drawAxis(QPainter &painter) const
{
    const int remaining = fontMetrics().horizontalAdvance(u"Wed 00:00"_s) + 16;
    for (const drawing::Tick &tick : drawing::timeTicks(m_from, m_to, std::clamp(laneRect(0).width() / remaining, 1, 8))) {
        const auto at = static_cast<qint64>(tick.at);
        painter.setPen(colour(palette(), u"border"_s));
        painter.drawLine(xOf(at), 4, xOf(at), laneRect(m_lanes.size()).top());
        painter.setPen(colour(palette(), u"text2"_s));
        if (xOf(at) + 4 + fontMetrics().horizontalAdvance(tick.text) <= width())
            painter.drawText(QRect(xOf(at) + 4, 0, remaining, laneRect(0).top()), Qt::AlignVCenter, tick.text);
    }
}

void LaneChart::drawBand(QPainter &painter, const QRect &place, int uncoveredWidth, const Cell &cell) const
{
    constexpr int glyph = 12, gap = 5;
    if (cell.series >= 0)
        return painter.fillRect(place, seriesColour(palette(), cell.series));
    const State state = shownState(*this, cell.state);
    const StateColours colours = stateColours(palette(), state);
    const bool hasGlyph = place.width() >= glyph + 2 * gap;
    painter.fillRect(place, hasGlyph ? colours.background : colours.text);
    painter.fillRect(place.adjusted(0, place.height() - 3, 0, 0), colours.text);
    if (hasGlyph)
        drawState(painter, QRectF(place.left() + gap, place.center().y() - glyph / 2.0, glyph, glyph), state, palette());
    const QRect words = place.adjusted(glyph + 2 * gap, 0, uncoveredWidth - place.width() - gap, -2);
    painter.setPen(colours.text);
    if (words.width() >= fontMetrics().horizontalAdvance(cell.text))
        painter.drawText(words, Qt::AlignVCenter, cell.text);
}

void LaneChart::paintEvent(QPaintEvent *event)
{
    QPainter painter(this);
    if (m_lanes.empty())
        return;
    if (m_axis == Axis::Time)
        drawAxis(painter);
    for (std::size_t lane = 0; lane < m_lanes.size(); ++lane) {
        const QRect place = laneRect(lane), name(4, place.top(), place.left() - 12, place.height());
        if (!event->rect().intersects(place.united(name)))
            continue;
        painter.setPen(palette().color(QPalette::Text));
        painter.drawText(name, Qt::AlignVCenter, fontMetrics().elidedText(m_lanes[lane].name.simplified(), Qt::ElideRight, name.width()));
        const std::vector<Band> &bands = m_lanes[lane].bands;
        for (auto band = bands.begin(); band != bands.end(); ++band) {
            const auto covers = [&](const Band &later) { return later.to > band->from && later.from < band->to; };
            const auto cover = std::find_if(std::next(band), bands.end(), covers);
            if (const QRect area = bandRect(lane, *band); !area.isEmpty())
                drawBand(painter, area, cover == bands.end() ? area.width() : xOf(cover->from) - area.left(), band->state);
        }
    }
    if (m_marked > 0 && m_marked >= m_from)
        painter.fillRect(xOf(m_marked) - 1, laneRect(0).top() - 4, 2, height(), colour(palette(), u"accent"_s));
}

QString LaneChart::tipAt(const QPoint &point) const
{
    for (std::size_t lane = 0; lane < m_lanes.size(); ++lane) {
        if (point.y() < laneRect(lane).top() || point.y() > laneRect(lane).bottom())
            continue;
        QString text;
        for (const Band &band : m_lanes[lane].bands) {
            if (bandRect(lane, band).contains(point))
                text = band.state.tip.isEmpty() ? band.state.text : band.state.tip;
        }
        return plainTip(QString(text + u'\n' + m_lanes[lane].tip).trimmed());
    }
    return {};
}

bool LaneChart::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), tipAt(help->pos()), this);
    return true;
}

} // namespace mdash::console

#include "moc_lanechart.cpp"
