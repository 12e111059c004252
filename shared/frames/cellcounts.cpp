#include "frames/cellcounts.h"

#include "base/duration.h"
#include "frames/jsonnumber.h"
#include "frames/transformcontext.h"

#include <algorithm>

namespace mdash {
namespace {

double roundCellSize(double span, double count)
{
    const double raw = span / std::max(count, 1.0);
    if (!(raw > 0) || !std::isfinite(raw))
        return 1;
    const double power = std::pow(10, std::floor(std::log10(raw)));
    for (const double step : {1.0, 2.0, 2.5, 5.0, 10.0}) {
        if (step * power >= raw)
            return step * power;
    }
    return raw;
}

Spread timeSpread(const JsonValue &buckets, double from, double to)
{
    const double span = std::max(to - from, 1.0);
    const std::string_view value = buckets["value"].string();
    double size = span / 60;
    if (buckets["mode"].string() == "count")
        size = span / std::clamp(numberIn(buckets["value"]).value_or(60), 1.0, 1000.0);
    else if (const auto length = parseDuration(value); length && length->count() > 0)
        size = static_cast<double>(length->count());
    size = std::max(size, span / static_cast<double>(mostBucketColumns));
    const double start = std::floor(from / size) * size;
    return {start, size, static_cast<std::size_t>(std::ceil((from + span - start) / size)) + 1};
}

Spread valueSpread(const JsonValue &buckets, double least, double greatest)
{
    double size = roundCellSize(greatest - least, 20);
    const auto asked = numberIn(buckets["value"]);
    if (asked && *asked > 0)
        size = buckets["mode"].string() == "count" ? roundCellSize(greatest - least, *asked) : *asked;
    size = std::max(size, (greatest - least) / static_cast<double>(mostBucketRows - 1));
    const double start = std::floor(least / size) * size;
    return {start, size, static_cast<std::size_t>(std::fmin(std::fmax((greatest - start) / size, 0), mostBucketRows)) + 1};
}

} // namespace

CellCounts countedCells(const std::vector<std::pair<double, double>> &points, const JsonValue &calculation, double from, double to)
{
    const auto [least, greatest] = std::ranges::minmax(points, {}, &std::pair<double, double>::second);
    CellCounts cells{
        timeSpread(calculation["xBuckets"], from, to), valueSpread(calculation["yBuckets"], least.second, greatest.second), {}};
    cells.counts.resize(cells.across.count * cells.up.count);
    for (const auto &[time, value] : points) {
        const auto column = cells.across.placeOf(time);
        const auto row = cells.up.placeOf(value);
        if (column && row)
            cells.counts[*column * cells.up.count + *row] += 1;
    }
    return cells;
}

Result<Frames> heatmapCells(Frames frames, const TransformContext &context)
{
    std::vector<std::pair<double, double>> points;
    for (const Frame &frame : frames) {
        const auto time = std::ranges::find(frame.fields, FieldType::Time, &Field::type);
        for (const Field &field : frame.fields) {
            if (time != frame.fields.end() && field.type() == FieldType::Number)
                std::ranges::copy(finitePairs(time->values, field.values), std::back_inserter(points));
        }
    }
    if (points.empty())
        return frames;
    const auto [first, last] = std::ranges::minmax(points);
    auto [across, up, counts] = countedCells(points, context.options, first.first, last.first);
    Field x = plainField("xMin", Column(FieldType::Time));
    Field y = plainField("yMin", Column(FieldType::Number));
    x.config.intervalMs = across.size;
    y.config.intervalMs = up.size;
    for (std::size_t column = 0; column < across.count; ++column) {
        for (std::size_t row = 0; row < up.count; ++row) {
            x.values.append(static_cast<std::int64_t>(across.start + across.size * static_cast<double>(column)));
            y.values.append(up.start + up.size * static_cast<double>(row));
        }
    }
    Frame result{{}, {}, {}, {std::move(x), std::move(y), plainField("Count", Column::numbers(std::move(counts)))}};
    result.meta.type = "heatmap-cells";
    return Frames{std::move(result)};
}

} // namespace mdash
