#include "drawing/bodies.h"
#include "drawing/legend.h"
#include "drawing/plot.h"
#include "drawing/stacking.h"

namespace mdash::drawing {

void drawBody(const Canvas &canvas, QRectF area, const view::BarsBody &body)
{
    const bool isStacked = body.stacking != "none", isHorizontal = body.orientation == "horizontal";
    std::vector<LegendEntry> entries;
    std::vector<view::Series> series;
    for (const view::BarSeries &each : body.series) {
        entries.push_back({each.name, canvas.theme.fill(each.colour), each.legend, magnitudeOf(each.values)});
        series.push_back({.values = each.values, .stack = isStacked ? std::optional(view::Stack{{}, body.stacking}) : std::nullopt});
    }
    drawLegend(canvas, area, body.legend, entries);
    const std::vector<Layer> layers = stacked(series, body.categories.size());
    Extent extent{0, 0};
    for (const Layer &layer : layers)
        extent.add(layer.top);
    const Scale bands = bandScale(body.categories, isHorizontal);
    view::Axis axis = body.axes.empty() ? view::Axis() : body.axes.front();
    if (body.stacking == "percent")
        axis = {.unit = {.id = "percentunit"}};
    const Scale values = valueScale(canvas.zone, axis, extent, isHorizontal ? area.width() / 90 : area.height() / 40);
    const Scale &x = isHorizontal ? values : bands, &y = isHorizontal ? bands : values;
    const Plot plot{drawAxes(canvas, area, x, {y}), x, y};
    const double group = body.edges.empty() ? body.groupWidth.value_or(0.7) : 1;
    const double slot = group / (isStacked ? 1 : static_cast<double>(layers.size())), half = slot * body.barWidth.value_or(0.95) / 2;
    for (std::size_t n = 0; n < layers.size(); ++n) {
        const view::BarSeries &each = body.series[n];
        const TextStyle style{11, canvas.theme.on(each.colour), Qt::AlignCenter};
        for (std::size_t i = 0; i < body.categories.size(); ++i) {
            const double middle = static_cast<double>(i) + (1 - group + slot) / 2 + (isStacked ? 0 : slot * static_cast<double>(n));
            const double from = isStacked ? layers[n].base[i] : 0, to = layers[n].top[i];
            if (!std::isfinite(to))
                continue;
            const QRectF bar = plot.box & (isHorizontal ? plot.between(from, middle - half, to, middle + half)
                                                        : plot.between(middle - half, from, middle + half, to));
            const double radius = isStacked ? 0 : body.barRadius.value_or(0) * (isHorizontal ? bar.height() : bar.width());
            canvas.painter.setPen(Qt::NoPen);
            canvas.painter.setBrush(entries[n].colour);
            canvas.painter.drawRoundedRect(bar, radius, radius);
            if (body.showValue != "never" && i < each.texts.size() && bar.height() > style.size &&
                bar.width() > textWidth(each.texts[i], style))
                canvas.text(bar, each.texts[i], style);
        }
    }
}

} // namespace mdash::drawing
