#include "drawing/bodies.h"
#include "drawing/legend.h"
#include "drawing/plot.h"

namespace mdash::drawing {
namespace {

std::vector<QColor> heatmapShades(const Theme &theme, const view::HeatmapBody &body)
{
    const int count = std::clamp(body.steps.value_or(static_cast<int>(body.colours.size())), 2, 256);
    std::vector<QColor> shades;
    for (int i = 0; i < count; ++i) {
        const float place = static_cast<float>(i) * static_cast<float>(body.colours.size() - 1) / static_cast<float>(count - 1);
        const QColor low = theme.fill(body.colours.at(static_cast<std::size_t>(place)));
        const QColor high = theme.fill(body.colours.at(static_cast<std::size_t>(std::ceil(place))));
        const float share = place - std::floor(place);
        shades.push_back(QColor::fromRgbF(std::lerp(low.redF(), high.redF(), share), std::lerp(low.greenF(), high.greenF(), share),
                                          std::lerp(low.blueF(), high.blueF(), share), std::lerp(low.alphaF(), high.alphaF(), share)));
    }
    return shades;
}

void drawHeatmapKey(const Canvas &canvas, QRectF key, const view::HeatmapBody::ColourScale &scale, const std::vector<QColor> &colours)
{
    canvas.text(cut(key, Qt::LeftEdge, textWidth(scale.minText) + 6), scale.minText);
    for (const QColor &colour : colours) {
        const QRectF step = cut(key, Qt::LeftEdge, 128 / static_cast<double>(colours.size()));
        canvas.painter.fillRect(step.adjusted(0, 5, 0, -5).toAlignedRect(), colour);
    }
    canvas.text(key.adjusted(6, 0, 0, 0), scale.maxText);
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::HeatmapBody &body)
{
    if (body.x.empty() || body.y.empty() || body.colours.empty())
        return;
    const std::vector<QColor> colours = heatmapShades(canvas.theme, body);
    if (!body.hideLegend)
        drawHeatmapKey(canvas, cut(area, Qt::BottomEdge, 18), body.scale, colours);

    std::vector<std::string> names;
    std::ranges::transform(body.y, std::back_inserter(names), &view::Bucket::text);
    const Scale time = timeScale(canvas, {std::llround(body.x.front().from), std::llround(body.x.back().to)}, area.width());
    const Scale bands = bandScale(names), heat{body.scale.min, body.scale.max};
    const Plot plot{drawAxes(canvas, area, time, {bands}), time, bands};
    for (std::size_t i = 0; i < body.cells.size(); ++i) {
        if (!std::isfinite(body.cells[i]))
            continue;
        const view::Bucket &column = body.x.at(i / body.y.size());
        const auto row = static_cast<double>(i % body.y.size());
        const double share = std::pow(std::clamp(heat.share(body.cells[i]), 0.0, 1.0), std::abs(body.scale.exponent.value_or(1)));
        canvas.painter.fillRect(
            plot.between(column.from, row, column.to, row + 1).toAlignedRect(),
            colours[std::min(static_cast<std::size_t>(share * static_cast<double>(colours.size())), colours.size() - 1)]);
    }
}

void drawBody(const Canvas &canvas, QRectF area, const view::SpansBody &body)
{
    drawKey(canvas, area, body.legend, body.legendItems);
    std::vector<std::string> names;
    std::ranges::transform(body.rows, std::back_inserter(names), &view::SpanRow::name);
    const Scale time = timeScale(canvas, body.range, area.width()), bands = bandScale(names, true);
    const Plot plot{drawAxes(canvas, area, time, {bands}), time, bands};
    const double half = body.rowHeight.value_or(0.9) / 2;
    for (double middle = 0.5; const view::SpanRow &row : body.rows) {
        for (const view::Span &span : row.spans) {
            const QRectF box =
                plot.box & plot.between(static_cast<double>(span.from), middle - half, static_cast<double>(span.to), middle + half);
            canvas.painter.fillRect(box, canvas.theme.fill(span.colour));
            if (body.showValue != "never" && box.height() >= 14 && box.width() >= 32)
                canvas.text(box.adjusted(4, 0, -2, 0), span.text, {11, canvas.theme.on(span.colour)});
        }
        ++middle;
    }
}

} // namespace mdash::drawing
