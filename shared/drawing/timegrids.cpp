#include "drawing/bodies.h"
#include "drawing/legend.h"
#include "drawing/seriesparts.h"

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
    if (body.reversedIn == (qGray(theme.token("surface").rgb()) < 128 ? "dark" : "light"))
        std::ranges::reverse(shades);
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

void drawSideKey(const Canvas &canvas, QRectF key, const view::HeatmapBody::ColourScale &scale, const std::vector<QColor> &colours)
{
    canvas.text(cut(key, Qt::TopEdge, 18), scale.maxText);
    canvas.text(cut(key, Qt::BottomEdge, 18), scale.minText);
    key.setWidth(8);
    for (const double step = key.height() / static_cast<double>(colours.size()); const QColor &colour : colours)
        canvas.painter.fillRect(cut(key, Qt::BottomEdge, step).toAlignedRect(), colour);
}

Scale rowScale(const std::vector<std::string> &names, const view::RowAxis &axis, bool isReversed)
{
    Scale scale = bandScale(names, isReversed);
    scale.axis = {.side = axis.side, .label = axis.label, .grid = false, .width = axis.width};
    for (Tick &tick : scale.ticks)
        tick.at += axis.bound == "upper" ? 0.5 : axis.bound == "lower" ? -0.5 : 0;
    return scale;
}

void drawSpan(const Canvas &canvas, const QRectF &box, const view::SpansBody &body, const view::SpanRow &row, const view::Span &span)
{
    const double fill = row.fill.value_or(0.7), inset = std::min({row.lineWidth, box.width() / 2, box.height() / 2}) / 2;
    canvas.painter.fillRect(box, faded(canvas.theme.fill(span.colour), fill));
    if (inset > 0)
        canvas.line(box.adjusted(inset, inset, -inset, -inset), strokeOf(canvas.theme.fill(span.colour), 2 * inset));
    if (body.showValue != "never" && box.height() >= 14 && box.width() >= 32)
        canvas.text(box.adjusted(4 + row.lineWidth, 0, -4 - row.lineWidth, 0), span.text,
                    {11, fill > 0.75 ? canvas.theme.on(span.colour) : canvas.theme.token("text"),
                     alignmentNamed(body.style.align.empty() ? "left" : body.style.align) | Qt::AlignVCenter});
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::HeatmapBody &body)
{
    if (body.x.empty() || body.y.empty() || body.colours.empty())
        return;
    const std::vector<QColor> colours = heatmapShades(canvas.theme, body);
    if (!body.hideLegend && body.legend && body.legend->placement == "right")
        drawSideKey(canvas, cutSideLegend(area, *body.legend, 60), body.scale, colours);
    else if (!body.hideLegend)
        drawHeatmapKey(canvas, cut(area, Qt::BottomEdge, 18), body.scale, colours);

    std::vector<std::string> names;
    std::ranges::transform(body.y, std::back_inserter(names), &view::Bucket::text);
    const Scale time = timeScale(canvas, {std::llround(body.x.front().from), std::llround(body.x.back().to)}, area.width());
    const Scale bands = rowScale(names, body.axis, body.axis.reversed), heat{body.scale.min, body.scale.max};
    const Plot plot{drawAxes(canvas, area, time, {bands}), time, bands};
    const auto gapOf = [&](double side, std::size_t cells) {
        const double cell = side / static_cast<double>(cells);
        return cell > 5 ? std::min(body.cellGap.value_or(1), cell - 1) : 0;
    };
    const QMarginsF gaps(0, 0, gapOf(plot.box.width(), body.x.size()), gapOf(plot.box.height(), body.y.size()));
    for (std::size_t i = 0; i < body.cells.size(); ++i) {
        if (!std::isfinite(body.cells[i]))
            continue;
        const view::Bucket &column = body.x.at(i / body.y.size());
        const auto row = static_cast<double>(i % body.y.size());
        const double share = std::pow(std::clamp(heat.share(body.cells[i]), 0.0, 1.0), std::abs(body.scale.exponent.value_or(1)));
        canvas.painter.fillRect(
            (QRectF(plot.between(column.from, row, column.to, row + 1).toAlignedRect()) - gaps).toRect(),
            colours[std::min(static_cast<std::size_t>(share * static_cast<double>(colours.size())), colours.size() - 1)]);
    }
    drawTimeMarks(canvas, {plot.box, time, Scale()}, {}, body.annotationStyle);
}

void drawBody(const Canvas &canvas, QRectF area, const view::SpansBody &body)
{
    drawKey(canvas, area, body.legend, body.legendItems);
    std::vector<std::string> names;
    std::ranges::transform(body.rows, std::back_inserter(names), &view::SpanRow::name);
    const Scale time = timeScale(canvas, body.range, area.width()), bands = rowScale(names, body.style.axis, true);
    const Plot plot{drawAxes(canvas, area, time, {bands}), time, bands};
    const double half = body.rowHeight.value_or(0.9) / 2;
    for (double middle = 0.5; const view::SpanRow &row : body.rows) {
        for (const view::Span &span : row.spans) {
            const QRectF box =
                plot.box & plot.between(static_cast<double>(span.from), middle - half, static_cast<double>(span.to), middle + half);
            drawSpan(canvas, box, body, row, span);
        }
        ++middle;
    }
    drawTimeMarks(canvas, {plot.box, time, Scale()}, {}, body.style.annotationStyle);
}

} // namespace mdash::drawing
