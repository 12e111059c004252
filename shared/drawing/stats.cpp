#include "drawing/bodies.h"
#include "drawing/legend.h"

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

bool showsValues(const view::StatsBody &body)
{
    return body.textMode != "name" && body.textMode != "none";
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
        canvas.text(box.height() < 40 && !body.nameOnTop ? cut(box, Qt::LeftEdge, box.width() * 0.6) : cut(box, Qt::TopEdge, size * 1.5),
                    item.name, {size, plain, Qt::AlignCenter});
    }
    const double changeSize = body.changeSize.value_or(12);
    canvas.text(cut(box, Qt::BottomEdge, item.change.empty() ? 0 : changeSize * 1.35), item.change,
                {changeSize, hasGround ? plain : canvas.theme.ink(item.changeColour), Qt::AlignCenter});
    const bool isColoured = body.colourMode == "value" && item.colour != "transparent";
    if (body.textMode != "none")
        drawFigure(canvas, box, body.textMode == "name" ? item.name : figureOf(item), isColoured ? canvas.theme.ink(item.colour) : plain,
                   body.valueSize);
}

void drawGauge(const Canvas &canvas, QRectF box, const view::StatsBody &body, const view::StatItem &item)
{
    const double nameSize = body.titleSize.value_or(12);
    const bool isNamed = showsNames(body) || body.textMode == "name";
    canvas.text(cut(box, Qt::BottomEdge, isNamed ? nameSize * 1.5 : 0), item.name, {.size = nameSize, .align = Qt::AlignCenter});
    const QRectF inside = drawDial(canvas, box, body, item);
    if (showsValues(body))
        drawFigure(canvas, inside, figureOf(item), canvas.theme.ink(item.colour), body.valueSize);
}

/// @p start is the edge at which the bar begins.
void drawFilledBar(const Canvas &canvas, QRectF box, Qt::Edge start, const view::StatsBody &body, const view::StatItem &item)
{
    const double length = start == Qt::BottomEdge ? box.height() : box.width(), value = item.ratio.value_or(0);
    if (body.displayMode == "lcd") {
        const int cells = std::clamp(static_cast<int>(length / 7), 4, 30);
        for (int i = 0; i < cells; ++i) {
            const double at = static_cast<double>(i) / cells;
            const auto step = std::find_if(item.steps.rbegin(), item.steps.rend(), [&](const auto &each) { return each.at <= at; });
            const QColor colour = canvas.theme.fill(step == item.steps.rend() ? item.colour : step->colour);
            canvas.painter.fillRect(cut(box, start, length / cells).adjusted(1, 1, -1, -1), faded(colour, at < value ? 1 : 0.18));
        }
        return;
    }
    QLinearGradient gradient(box.bottomLeft(), start == Qt::BottomEdge ? box.topLeft() : box.bottomRight());
    for (const view::GaugeStep &step : item.steps) {
        if (body.displayMode == "gradient" && step.at < value)
            gradient.setColorAt(step.at, canvas.theme.fill(step.colour));
    }
    gradient.setColorAt(value, canvas.theme.fill(item.colour));
    canvas.painter.fillRect(cut(box, start, value * length),
                            gradient.stops().size() > 1 ? QBrush(gradient) : QBrush(canvas.theme.fill(item.colour)));
    if (body.showUnfilled)
        canvas.painter.fillRect(box, canvas.theme.token("hover"));
}

void drawBarGauge(const Canvas &canvas, QRectF box, const view::StatsBody &body, const view::StatItem &item)
{
    const bool isVertical = body.orientation == "vertical";
    const double third = box.width() / 3, nameSize = body.titleSize.value_or(12), valueSize = body.valueSize.value_or(14);
    const Qt::Edge nameEdge = isVertical ? Qt::BottomEdge : body.nameOnTop && box.height() > 2.5 * nameSize ? Qt::TopEdge : Qt::LeftEdge;
    if (showsNames(body) || body.textMode == "name")
        canvas.text(cut(box, nameEdge, nameEdge == Qt::LeftEdge ? third : nameSize * 1.5), item.name,
                    {.size = nameSize, .align = isVertical ? Qt::AlignCenter : TextStyle().align});
    if (showsValues(body))
        drawFigure(canvas, isVertical ? cut(box, Qt::TopEdge, valueSize * 1.4) : cut(box, Qt::RightEdge, std::min(valueSize * 5.7, third)),
                   figureOf(item), canvas.theme.ink(body.colourMode == "none" ? "text" : item.colour), valueSize);
    drawFilledBar(canvas, box, isVertical ? Qt::BottomEdge : Qt::LeftEdge, body, item);
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::StatsBody &body)
{
    constexpr double minRow = 14;
    if (body.kind == "bargauge" && body.orientation == "auto") {
        view::StatsBody turned = body;
        turned.orientation = area.width() > area.height() ? "vertical" : "horizontal";
        return drawBody(canvas, area, turned);
    }
    if (body.legend)
        drawKey(canvas, area, *body.legend, body.legendItems);
    const auto count = static_cast<double>(body.items.size());
    double rows = std::max(1.0, std::min(count, std::round(std::sqrt(count * 1.5 * area.height() / area.width()))));
    if (body.orientation != "auto")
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
