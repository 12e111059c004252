#include "drawing/baraxes.h"

#include <QFontMetricsF>
#include <QtMath>

namespace mdash::drawing {
namespace {

constexpr double categoryNameHeight = 12;

/// Further value axes are above the bars.
QRectF drawHorizontalBarAxes(const Canvas &canvas, QRectF area, const Scale &categories, const std::vector<Scale> &values)
{
    std::vector<std::pair<const Scale *, QRectF>> strips;
    for (const Scale &scale : values) {
        if (&scale == &values.front() || scale.axis.side == "hidden")
            continue;
        canvas.text(cut(area, Qt::TopEdge, scale.axis.label.empty() ? 0 : axisLine), scale.axis.label, axisStyleOf(canvas, scale.axis));
        strips.emplace_back(&scale, cut(area, Qt::TopEdge, axisLine));
    }
    const QRectF box = drawAxes(canvas, area, values.front(), {categories});
    for (const auto &[scale, strip] : strips) {
        const TextStyle style = axisStyleOf(canvas, scale->axis);
        for (const Tick &tick : scale->ticks) {
            const double width = textWidth(tick.text.toStdString(), style), middle = box.left() + scale->share(tick.at) * box.width();
            canvas.text({std::min(middle - width / 2, box.right() + 8 - width), strip.top(), width, axisLine}, tick.text.toStdString(),
                        style);
        }
    }
    return box;
}

/// Leaves every @p stride th name.
void thinCategoryNames(Scale &categories, double stride, bool keepsLast)
{
    std::erase_if(categories.ticks, [&](const Tick &tick) {
        return std::fmod(keepsLast ? categories.high - tick.at : tick.at, std::max(1.0, std::ceil(stride))) > 1;
    });
}

void drawRotatedName(const Canvas &canvas, const QRectF &strip, double x, const QString &name, double degrees)
{
    const double angle = qDegreesToRadians(std::abs(degrees)), beside = degrees < 0 ? x - strip.left() : strip.right() - x;
    const double length = std::min((strip.height() - categoryNameHeight) / std::sin(angle), beside / std::cos(angle)) + 2;
    TextStyle style = axisStyleOf(canvas, {});
    style.align = degrees < 0 ? alignedRight : TextStyle().align;
    const Clip clip(canvas, strip);
    canvas.painter.translate(x, strip.top() + categoryNameHeight / 2);
    canvas.painter.rotate(degrees);
    const QString fitting = QFontMetricsF(fontOf(style)).elidedText(name, Qt::ElideMiddle, length - 1);
    canvas.text({degrees < 0 ? -length : 0, -axisLine / 2, length, axisLine}, fitting.toStdString(), style);
}

} // namespace

QRectF drawBarAxes(const Canvas &canvas, QRectF area, const view::BarsBody &body, Scale categories, const std::vector<Scale> &values)
{
    const view::CategoryAxis &axis = body.categoryAxis;
    categories.axis.label = axis.label;
    categories.axis.side = axis.hidden ? "hidden" : "left";
    if (body.orientation == "horizontal")
        return drawHorizontalBarAxes(canvas, area, categories, values);
    constexpr double usualAxisWidth = 50;
    const double band = std::max(1.0, area.width() - usualAxisWidth * static_cast<double>(values.size())) / std::max(1.0, categories.high);
    double widest = 0;
    for (const Tick &tick : categories.ticks)
        widest = std::max(widest, textWidth(tick.text.toStdString(), axisStyleOf(canvas, {})));
    const bool mayStayLevel = widest + 8 <= band || axis.isTime || axis.spacing != 0 || !body.edges.empty();
    const double degrees = axis.rotation != 0 || mayStayLevel ? axis.rotation : band >= categoryNameHeight * M_SQRT2 ? -45 : -90;
    const double sine = std::sin(qDegreesToRadians(std::abs(degrees)));
    thinCategoryNames(categories,
                      std::max(std::abs(axis.spacing), std::min(widest + 8, degrees == 0 ? HUGE_VAL : categoryNameHeight / sine)) / band,
                      axis.spacing < 0);
    if (degrees == 0 || axis.hidden)
        return drawAxes(canvas, area, categories, values);
    canvas.text(cut(area, Qt::BottomEdge, axis.label.empty() ? 0 : axisLine), axis.label, axisStyleOf(canvas, {}));
    const QRectF strip = cut(area, Qt::BottomEdge, std::min(widest * sine + categoryNameHeight, area.height() * 0.4));
    cut(area, Qt::RightEdge, degrees > 0 && degrees < 90 ? usualAxisWidth : 0);
    const QRectF box = drawAxes(canvas, area, {.axis = {.side = "hidden"}}, values);
    for (const Tick &tick : categories.ticks)
        drawRotatedName(canvas, strip, box.left() + categories.share(tick.at) * box.width(), tick.text, degrees);
    return box;
}

} // namespace mdash::drawing
