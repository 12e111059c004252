#include "drawing/bodies.h"
#include "drawing/legend.h"

#include <QPainterPath>

namespace mdash::drawing {

void drawBody(const Canvas &canvas, QRectF area, const view::SlicesBody &body)
{
    constexpr double minLabelled = 0.05, labelLine = 14;
    std::vector<LegendEntry> entries;
    for (const view::Slice &slice : body.items) {
        if (!slice.hidden.legend)
            entries.push_back(
                {slice.name, canvas.theme.fill(slice.colour), slice.legend, slice.ratio, view::Numbers(slice.legend.size(), slice.number)});
    }
    drawLegend(canvas, area, body.legend, entries);
    const double radius = std::min(area.width(), area.height()) * 0.48, hole = body.kind == "donut" ? radius * 0.55 : 0;
    const auto circle = [&](double size) { return QRectF(area.center() - QPointF(size, size), QSizeF(2 * size, 2 * size)); };
    for (double angle = 90; const view::Slice &slice : body.items) {
        const double sweep = -360 * slice.ratio;
        QPainterPath path(area.center() + QLineF::fromPolar(hole, angle).p2());
        path.arcTo(circle(radius), angle, sweep);
        path.arcTo(circle(hole), angle + sweep, -sweep);
        canvas.painter.fillPath(path, canvas.theme.fill(slice.colour));
        QRectF label(0, 0, radius * 0.7, labelLine * static_cast<double>(body.labels.size()));
        label.moveCenter(area.center() + QLineF::fromPolar(radius * 0.65 + hole * 0.22, angle + sweep / 2).p2());
        angle += sweep;
        if (slice.ratio < minLabelled)
            continue;
        for (const std::string &kind : body.labels) {
            const std::string text = kind == "name"    ? slice.name
                                     : kind == "value" ? slice.text
                                                       : std::to_string(qRound(slice.ratio * 100)) + '%';
            canvas.text(cut(label, Qt::TopEdge, labelLine), text, {11, canvas.theme.on(slice.colour), Qt::AlignCenter});
        }
    }
}

} // namespace mdash::drawing
