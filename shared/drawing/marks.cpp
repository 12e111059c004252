#include "drawing/bodies.h"
#include "drawing/legend.h"
#include "drawing/plot.h"

#include <QtMath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::drawing {
namespace {

void drawMarks(const Canvas &canvas, const view::MarkLayer &layer, const std::function<QPointF(double, double)> &place)
{
    QPolygonF path;
    for (std::size_t i = 0; i < layer.x.size() && !layer.hidden.viz; ++i) {
        if (!std::isfinite(layer.x[i] + layer.y.at(i)))
            continue;
        path << place(layer.x[i], layer.y[i]);
        const QColor colour = canvas.theme.stroke(i < layer.colours.size() ? layer.colours[i] : layer.colour);
        const double radius = i < layer.sizes.size() ? layer.sizes[i] / 2 : 2.5;
        canvas.painter.setPen(strokeOf(colour, layer.shape == "heat" ? 0 : 1));
        canvas.painter.setBrush(faded(colour, layer.fill));
        if (layer.shape != "none")
            canvas.painter.drawEllipse(path.last(), radius, radius);
        if (i < layer.labels.size())
            canvas.text({path.last() + QPointF(radius + 3, -8), QSizeF(200, 16)}, layer.labels[i], {11});
    }
    canvas.line(path, strokeOf(canvas.theme.stroke(layer.colour), layer.line, layer.dash));
}

/// The world map has a width of 1.
QPointF mercator(double longitude, double latitude)
{
    return {longitude / 360, -std::asinh(std::tan(qDegreesToRadians(std::clamp(latitude, -85.0, 85.0)))) / (2 * M_PI)};
}

/// See resources/data/world/README.md.
std::vector<QPolygonF> readCountries()
{
    const JsonDocument outline = builtInJson(u":/world/outline.json"_s);
    std::vector<QPolygonF> countries;
    for (const JsonValue &ring : outline.root().elements()) {
        const auto steps = ring.elements();
        QPolygonF &country = countries.emplace_back();
        QPointF at;
        for (std::size_t i = 0; i + 1 < steps.size(); i += 2) {
            at += QPointF(steps[i].number(), steps[i + 1].number()) / 10;
            country << mercator(at.x(), at.y());
        }
    }
    return countries;
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::XyBody &body)
{
    std::vector<LegendEntry> entries;
    Extent across;
    std::map<std::string, Extent> up;
    for (const view::MarkLayer &layer : body.layers) {
        across.add(layer.x);
        up[layer.axis].add(layer.y);
        if (!layer.hidden.legend)
            entries.push_back({layer.name, canvas.theme.stroke(layer.colour), layer.legend, magnitudeOf(layer.y)});
    }
    drawLegend(canvas, area, body.legend, entries);
    const Scale x = valueScale(canvas.zone, body.x, across, area.width() / 90);
    std::vector<Scale> ys;
    for (const view::Axis &axis : body.axes)
        ys.push_back(valueScale(canvas.zone, axis, up[axis.id], area.height() / 40));
    const QRectF box = drawAxes(canvas, area, x, ys);
    const Clip clip(canvas, box.adjusted(-4, -4, 4, 4));
    for (const Scale &y : ys) {
        for (const view::MarkLayer &layer : body.layers) {
            if (layer.axis == y.axis.id)
                drawMarks(canvas, layer, std::bind_front(&Plot::at, Plot{box, x, y}));
        }
    }
}

void drawBody(const Canvas &canvas, QRectF area, const view::MapBody &body)
{
    static const std::vector<QPolygonF> countries = readCountries();
    Extent east, north;
    for (const view::MarkLayer &layer : body.layers) {
        if (!layer.hidden.legend)
            drawKey(canvas, area, {}, layer.key);
        east.add(layer.x);
        north.add(layer.y);
    }
    QPointF centre = mercator(body.longitude, body.latitude);
    double world = 256 * std::exp2(body.zoom.value_or(1));
    if (!body.zoom && !east.isEmpty() && !north.isEmpty()) {
        const double margin = east.low == east.high && north.low == north.high ? 15 : 0.005; // degrees
        const QRectF marks(mercator(east.low - margin, north.high + margin), mercator(east.high + margin, north.low - margin));
        centre = marks.center();
        world = 0.75 * std::min(area.width() / marks.width(), area.height() / marks.height());
    }
    const QTransform onPanel =
        QTransform::fromTranslate(area.center().x(), area.center().y()).scale(world, world).translate(-centre.x(), -centre.y());
    const Clip clip(canvas, area);
    canvas.painter.setPen(canvas.theme.token("border"));
    canvas.painter.setBrush(canvas.theme.token("hover"));
    for (const QPolygonF &country : countries)
        canvas.painter.drawPolygon(onPanel.map(country));
    for (const view::MarkLayer &layer : body.layers)
        drawMarks(canvas, layer, [&](double longitude, double latitude) { return onPanel.map(mercator(longitude, latitude)); });
}

} // namespace mdash::drawing
