#include "drawing/bodies.h"

#include <cmath>

namespace mdash::drawing {
namespace {

std::string figureOf(const view::StatItem &item)
{
    return item.prefix + item.text + item.suffix;
}

/// Draws the value as large as fits. In a narrow box the unit goes below the number.
void drawFigure(const Canvas &canvas, QRectF box, const std::string &text, const QColor &colour, std::optional<double> size)
{
    constexpr double smallest = 9, readable = 12, twoLines = 28;
    const double fitting = std::min(box.height() * 0.8, 90 * box.width() / textWidth(text, {100}));
    if (const std::size_t space = text.rfind(' '); fitting < readable && space != text.npos && box.height() >= twoLines) {
        box = {box.left(), box.center().y() - twoLines / 2, box.width(), twoLines};
        canvas.text(cut(box, Qt::BottomEdge, readable), text.substr(space + 1), {readable - 1, colour, Qt::AlignCenter});
        return drawFigure(canvas, box, text.substr(0, space), colour, size);
    }
    canvas.text(box, text, {std::max(smallest, std::min(size.value_or(56), fitting)), colour, Qt::AlignCenter});
}

bool showsNames(const view::StatsBody &body)
{
    return body.textMode == "value_and_name" || (body.textMode == "auto" && body.items.size() > 1);
}

void drawStat(const Canvas &canvas, QRectF box, const view::StatsBody &body, const view::StatItem &item)
{
    const bool hasGround = body.colourMode.starts_with("background");
    const QColor plain = hasGround ? canvas.theme.on(item.colour) : canvas.theme.token("text");
    if (hasGround)
        canvas.painter.fillRect(box, canvas.theme.fill(item.colour));
    if (item.spark && body.graphMode == "area" && box.height() > 50)
        drawSparkline(canvas, cut(box, Qt::BottomEdge, box.height() * 0.3), item.spark->values,
                      hasGround ? plain : canvas.theme.ink(item.colour));
    if (showsNames(body)) {
        const double size = body.titleSize.value_or(12);
        canvas.text(box.height() < 40 ? cut(box, Qt::LeftEdge, box.width() * 0.6) : cut(box, Qt::TopEdge, size * 1.5), item.name,
                    {size, plain, Qt::AlignCenter});
    }
    canvas.text(cut(box, Qt::BottomEdge, item.change.empty() ? 0 : 16), item.change, {12, plain, Qt::AlignCenter});
    const bool isColoured = body.colourMode == "value" && item.colour != "transparent";
    if (body.textMode != "none")
        drawFigure(canvas, box, body.textMode == "name" ? item.name : figureOf(item), isColoured ? canvas.theme.ink(item.colour) : plain,
                   body.valueSize);
}

void drawGauge(const Canvas &canvas, QRectF box, const view::StatsBody &body, const view::StatItem &item)
{
    constexpr double start = 210 * 16, sweep = -240 * 16; // sixteenths of a degree
    canvas.text(cut(box, Qt::BottomEdge, showsNames(body) ? 18 : 0), item.name, {.align = Qt::AlignCenter});
    const double radius = std::min(box.width() / 2, box.height() / 1.55);
    const QPointF centre = box.center() + QPointF(0, radius / 4);
    const auto around = [&](double x, double y) { return QRectF(centre - QPointF(x, y) * radius, QSizeF(x, y) * 2 * radius); };
    const auto arc = [&](double size, double width, double from, double to, const QColor &colour) {
        canvas.painter.setPen(strokeOf(colour, width * radius));
        canvas.painter.drawArc(around(size, size), qRound(start + sweep * from), qRound(sweep * (to - from)));
    };
    arc(0.82, 0.2, 0, 1, canvas.theme.token("hover"));
    arc(0.82, 0.2, 0, item.ratio.value_or(0), canvas.theme.fill(item.colour));
    for (std::size_t i = 0; body.showThresholdMarkers && i < item.steps.size(); ++i)
        arc(0.97, 0.05, item.steps[i].at, i + 1 < item.steps.size() ? item.steps[i + 1].at : 1, canvas.theme.fill(item.steps[i].colour));
    drawFigure(canvas, around(0.65, 0.25), figureOf(item), canvas.theme.ink(item.colour), body.valueSize);
}

void drawBarGauge(const Canvas &canvas, QRectF box, const view::StatsBody &body, const view::StatItem &item)
{
    const bool isVertical = body.orientation == "vertical";
    const double third = box.width() / 3;
    if (showsNames(body))
        canvas.text(isVertical ? cut(box, Qt::BottomEdge, 18) : cut(box, Qt::LeftEdge, third), item.name,
                    {.align = isVertical ? Qt::AlignCenter : TextStyle().align});
    drawFigure(canvas, isVertical ? cut(box, Qt::TopEdge, 20) : cut(box, Qt::RightEdge, std::min(80.0, third)), figureOf(item),
               canvas.theme.ink(item.colour), 14);
    const double length = item.ratio.value_or(0) * (isVertical ? box.height() : box.width());
    canvas.painter.fillRect(cut(box, isVertical ? Qt::BottomEdge : Qt::LeftEdge, length), canvas.theme.fill(item.colour));
    if (body.showUnfilled)
        canvas.painter.fillRect(box, canvas.theme.token("hover"));
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::StatsBody &body)
{
    constexpr double minRow = 14;
    const auto count = static_cast<double>(body.items.size());
    double rows = std::max(1.0, std::min(count, std::round(std::sqrt(count * 1.5 * area.height() / area.width()))));
    if (body.orientation != "auto" || body.kind == "bargauge")
        rows = body.orientation == "vertical" ? 1 : count;
    const QSizeF cell(area.width() / std::ceil(count / rows), std::max(minRow, area.height() / rows));
    const auto draw = body.kind == "gauge" ? drawGauge : body.kind == "bargauge" ? drawBarGauge : drawStat;
    for (QRectF row; const view::StatItem &item : body.items) {
        if (row.width() < cell.width() / 2)
            row = cut(area, Qt::TopEdge, cell.height());
        if (row.height() < minRow - 1)
            return;
        draw(canvas, cut(row, Qt::LeftEdge, cell.width()).adjusted(1, 1, -1, -1), body, item);
    }
}

} // namespace mdash::drawing
