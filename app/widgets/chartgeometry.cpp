#include "widgets/chartgeometry.h"

#include "drawing/seriesparts.h"
#include "drawing/stacking.h"
#include "frames/valueformat.h"

namespace mdash::console {
namespace {

/// The axis for a chart that is not a panel. It starts at 0 if the lowest value is close enough to 0.
view::Axis plainAxisOf(const ChartContent &content, const drawing::Extent &extent)
{
    view::Axis axis{.unit = ValueFormat(content.unit.id, content.unit.decimals).unit(), .min = content.min, .max = content.max};
    axis.unit.id = content.unit.id;
    axis.unit.decimals = content.unit.decimals;
    if (extent.low < extent.high * 0.7)
        axis.softMin = 0;
    return axis;
}

std::vector<drawing::Layer> layersOfLines(const std::vector<ChartLine> &lines)
{
    std::vector<view::Series> all;
    std::size_t count = 0;
    for (const ChartLine &line : lines) {
        view::Series &series = all.emplace_back(line.style);
        std::ranges::transform(line.points, std::back_inserter(series.values), &QPointF::y);
        count = std::max(count, line.points.size());
    }
    return drawing::stacked(all, count);
}

void addSegments(ChartGeometry &geometry, const ChartContent &content, std::size_t position, const drawing::Layer &layer, int width)
{
    const ChartLine &line = content.lines[position];
    const auto own = std::ranges::find(geometry.scales, line.style.axis, [](const drawing::Scale &scale) { return scale.axis.id; });
    const drawing::Scale time{static_cast<double>(content.from), static_cast<double>(content.to)};
    const drawing::Plot shares{QRectF(0, 1, 1, -1), time, own == geometry.scales.end() ? geometry.scales.front() : *own};
    view::Numbers x;
    std::ranges::transform(line.points, std::back_inserter(x), &QPointF::x);
    const bool isSparse = !content.axes.empty() && width > 16 * std::ssize(x);
    for (const drawing::Run &run : drawing::runsOf(line.style, x, layer.top)) {
        geometry.segments.push_back({position, drawing::pathOf(shares, x, layer.top, run, line.style.interpolation),
                                     line.fill > 0 ? drawing::pathOf(shares, x, layer.base, run, line.style.interpolation) : QPolygonF(),
                                     line.style.points == "always" || (line.style.points == "auto" && (isSparse || run.size() == 1))});
    }
}

} // namespace

ChartGeometry chartGeometry(const ChartContent &content, QSize size)
{
    const std::vector<drawing::Layer> layers = layersOfLines(content.lines);
    std::map<std::string, drawing::Extent> extents;
    for (std::size_t i = 0; i < layers.size(); ++i)
        extents[content.lines[i].style.axis].add(layers[i].top).add(layers[i].base);
    ChartGeometry geometry;
    for (const view::Axis &axis : content.axes.empty() ? std::vector{plainAxisOf(content, extents[{}])} : content.axes)
        geometry.scales.push_back(drawing::valueScale(QTimeZone::systemTimeZone(), axis, extents[axis.id], size.height() / 40.0));
    for (std::size_t i = 0; i < layers.size(); ++i)
        addSegments(geometry, content, i, layers[i], size.width());
    return geometry;
}

} // namespace mdash::console
