#include "drawing/baraxes.h"
#include "drawing/bodies.h"
#include "drawing/legend.h"
#include "drawing/seriesparts.h"
#include "drawing/stacking.h"

namespace mdash::drawing {
namespace {

bool isOnBarAxis(const view::BarSeries &series, const view::Axis &axis)
{
    return series.axis.empty() || series.axis == axis.id;
}

std::vector<Scale> barScales(const Canvas &canvas, const view::BarsBody &body, const std::vector<Layer> &layers, double tickCount)
{
    std::vector<Scale> scales;
    for (view::Axis axis : body.axes.empty() ? CheckedVector<view::Axis>(1) : body.axes) {
        Extent extent{axis.softMin ? HUGE_VAL : 0, axis.softMax ? -HUGE_VAL : 0};
        for (std::size_t n = 0; n < layers.size(); ++n) {
            if (isOnBarAxis(body.series[n], axis))
                extent.add(layers[n].top);
        }
        extent.minPositive /= 2; // so that the smallest bar has a height on a logarithmic axis
        if (body.stacking == "percent")
            axis = {.id = axis.id, .side = axis.side, .label = axis.label, .unit = {.id = "percentunit"}};
        scales.push_back(valueScale(canvas.zone, axis, extent, tickCount));
    }
    return scales;
}

void drawBar(const Canvas &canvas, const QRectF &bar, const view::BarsBody &body, const view::BarSeries &series, std::size_t category)
{
    const bool isHorizontal = body.orientation == "horizontal";
    const view::Colour &name = category < series.colours.size() ? series.colours[category] : series.colour;
    const QColor colour = canvas.theme.fill(name);
    const double fill = series.fill.value_or(1);
    QLinearGradient gradient(isHorizontal ? bar.topRight() : bar.topLeft(), isHorizontal ? bar.topLeft() : bar.bottomLeft());
    gradient.setStops({{0, faded(colour, fill)}, {1, faded(colour, series.gradient == "hue" ? fill * 0.35 : 0)}});
    const double radius = body.stacking != "none" ? 0 : body.barRadius.value_or(0) * (isHorizontal ? bar.height() : bar.width());
    canvas.painter.setPen(series.lineWidth > 0 ? QPen(colour, series.lineWidth) : QPen(Qt::NoPen));
    canvas.painter.setBrush(series.gradient.empty() ? QBrush(faded(colour, fill)) : QBrush(gradient));
    canvas.painter.drawRoundedRect(bar, radius, radius);
    const bool isSolid = fill >= 0.7 && series.gradient.empty();
    const TextStyle style{body.valueSize.value_or(11), isSolid ? canvas.theme.on(name) : QColor(), Qt::AlignCenter};
    if (body.showValue != "never" && category < series.texts.size() && bar.height() > style.size &&
        bar.width() > textWidth(series.texts[category], style))
        canvas.text(bar, series.texts[category], style);
    else if (body.showValue == "always" && category < series.texts.size())
        canvas.text(isHorizontal ? QRectF(bar.right() + 3, bar.center().y() - 10, textWidth(series.texts[category], style), 20)
                                 : QRectF(bar.center().x() - 100, bar.top() - style.size - 3, 200, style.size),
                    series.texts[category], {style.size, {}, Qt::AlignCenter});
}

void drawBarSeries(const Canvas &canvas, const Plot &plot, const view::BarsBody &body, const Layer &layer, std::size_t index)
{
    const bool isStacked = body.stacking != "none";
    const double group = body.edges.empty() ? body.groupWidth.value_or(0.7) : 1;
    const double slot = group / (isStacked ? 1 : static_cast<double>(body.series.size())), half = slot * body.barWidth.value_or(0.95) / 2;
    for (std::size_t i = 0; i < body.categories.size(); ++i) {
        const double middle = static_cast<double>(i) + (1 - group + slot) / 2 + (isStacked ? 0 : slot * static_cast<double>(index));
        const double from = isStacked ? layer.base[i] : 0, to = layer.top[i];
        const QRectF bar = plot.box & (body.orientation == "horizontal" ? plot.between(from, middle - half, to, middle + half)
                                                                        : plot.between(middle - half, from, middle + half, to));
        if (std::isfinite(to) && !bar.isEmpty())
            drawBar(canvas, bar, body, body.series[index], i);
    }
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::BarsBody &body)
{
    const bool isHorizontal = body.orientation == "horizontal";
    const auto stack = body.stacking == "none" ? std::nullopt : std::optional(view::Stack{{}, body.stacking});
    std::vector<LegendEntry> entries;
    std::vector<view::Series> series;
    for (const view::BarSeries &each : body.series) {
        if (!each.hidden.legend)
            entries.push_back({each.name, canvas.theme.fill(each.colour), each.legend, magnitudeOf(each.values), each.legendNumbers});
        series.push_back({.axis = each.axis, .values = each.values, .stack = stack, .negate = each.negate});
    }
    drawLegend(canvas, area, body.legend, entries);
    const std::vector<Layer> layers = stacked(series, body.categories.size());
    const std::vector<Scale> scales = barScales(canvas, body, layers, isHorizontal ? area.width() / 90 : area.height() / 40);
    const Scale bands = bandScale(body.categoryAxis.names.empty() ? body.categories : body.categoryAxis.names, isHorizontal);
    const QRectF box = drawBarAxes(canvas, area, body, bands, scales);
    const Clip clip(canvas, box);
    for (const Scale &values : scales) {
        const Plot plot{box, isHorizontal ? values : bands, isHorizontal ? bands : values};
        for (std::size_t n = 0; n < layers.size(); ++n) {
            if (isOnBarAxis(body.series[n], values.axis) && (!body.series[n].axis.empty() || &values == &scales.front()))
                drawBarSeries(canvas, plot, body, layers[n], n);
        }
        for (const view::ThresholdBand &band : body.thresholds) {
            if (band.axis == values.axis.id)
                drawThreshold(canvas, plot, band, isHorizontal ? Qt::Horizontal : Qt::Vertical);
        }
    }
}

} // namespace mdash::drawing
