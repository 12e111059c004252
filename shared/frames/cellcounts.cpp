#include "frames/cellcounts.h"

#include "base/duration.h"
#include "frames/jsonnumber.h"
#include "frames/transformcontext.h"

#include <algorithm>

namespace mdash {
namespace {

/// Returns the largest of 1, 1.5, 2 … 9.5 times a power of ten that does not exceed @p limit. Results of 1 or more are integers.
double roundValueSize(double limit)
{
    if (!(limit > 1e-16) || !std::isfinite(limit))
        return 1;
    const double exponent = std::floor(std::log10(limit));
    const double power = std::pow(10, std::abs(exponent));
    const double halves = std::max(std::floor(2 * (exponent < 0 ? limit * power : limit / power)), 2.0);
    return exponent < 0 ? halves / 2 / power : std::floor(halves / 2 * power);
}

/// Returns the largest of Grafana's round durations that does not exceed @p limit milliseconds.
double roundTimeSize(double limit)
{
    constexpr double day = 86'400'000;
    static const std::vector<std::pair<double, std::vector<double>>> lengths{{1, {1, 2, 4, 5, 10, 20, 25, 40, 50, 100, 200, 250, 400, 500}},
                                                                             {1'000, {1, 2, 4, 5, 10, 15, 20, 30}},
                                                                             {60'000, {1, 2, 4, 5, 10, 15, 20, 30}},
                                                                             {3'600'000, {1, 2, 4, 6, 8, 12, 18}},
                                                                             {day, {1, 2, 3, 4, 5, 6, 7, 10, 15, 30, 45, 60, 90, 180}},
                                                                             {365 * day, {1, 2, 3, 4, 5, 6, 7, 8, 9, 10}}};
    double size = 1;
    for (const auto &[unit, counts] : lengths) {
        for (const double count : counts)
            size = unit * count <= limit ? unit * count : size;
    }
    return size;
}

/// Returns buckets of @p size, or wider ones if there would be more than @p maxStretches.
Spread spreadOver(double minimum, double greatest, double size, std::size_t maxStretches)
{
    size = std::max(size, (greatest - minimum) / static_cast<double>(maxStretches - 1));
    const double first = std::floor(minimum / size);
    const double further = std::fmin(std::fmax(std::floor(greatest / size) - first, 0), static_cast<double>(maxStretches));
    return {first * size, size, static_cast<std::size_t>(further) + 1};
}

Spread timeSpread(const JsonValue &buckets, double from, double to)
{
    const bool counts = buckets["mode"].string() == "count";
    double requested = numberIn(buckets["value"]).value_or(0);
    if (const auto length = parseDuration(buckets["value"].string()); length && requested == 0 && !counts)
        requested = static_cast<double>(length->count());
    const double size = requested > 0 && !counts ? std::max(requested, 1.0)
                                                 : roundTimeSize((to - from) / std::max((requested > 0 ? requested : 20) - 1, 1.0));
    return spreadOver(from, to, std::min(size, 1e15), maxBucketColumns);
}

/// On a logarithmic scale, `value` is the number of buckets per power, and values that are not positive are omitted.
Spread valueSpread(const JsonValue &buckets, const std::vector<std::pair<double, double>> &points)
{
    Spread scale;
    if (buckets["scale"]["type"].string() == "log")
        scale.logBase = numberIn(buckets["scale"]["log"]).value_or(2) == 2 ? 2 : 10;
    double minimum = INFINITY;
    double greatest = -minimum;
    for (const auto &[time, value] : points) {
        if (const double scaled = scale.scaled(value); std::isfinite(scaled)) {
            minimum = std::min(minimum, scaled);
            greatest = std::max(greatest, scaled);
        }
    }
    if (minimum > greatest)
        return scale;
    const double written = numberIn(buckets["value"]).value_or(0);
    const double requested = std::isfinite(written) ? written : 0;
    double size = requested;
    if (scale.logBase != 0)
        size = requested > 0 ? 1 / requested : 1;
    else if (requested <= 0 || buckets["mode"].string() == "count")
        size = roundValueSize((greatest - minimum) / std::max((requested > 0 ? requested : 10) - 1, 1.0));
    Spread spread = spreadOver(minimum, greatest, size, maxBucketRows);
    spread.logBase = scale.logBase;
    return spread;
}

} // namespace

CellCounts countedCells(const std::vector<std::pair<double, double>> &points, const JsonValue &calculation, double from, double to)
{
    CellCounts cells{timeSpread(calculation["xBuckets"], from, to), valueSpread(calculation["yBuckets"], points), {}};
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
    if (up.logBase != 0)
        y.config.extraJson =
            R"({"custom":{"scaleDistribution":{"type":"log","log":)" + std::to_string(static_cast<int>(up.logBase)) + "}}}";
    for (std::size_t column = 0; column < across.count; ++column) {
        for (std::size_t row = 0; row < up.count; ++row) {
            x.values.append(wholeMillis(across.boundAt(column)));
            y.values.append(up.boundAt(row));
        }
    }
    Frame result{{}, {}, {}, {std::move(x), std::move(y), plainField("Count", Column::numbers(std::move(counts)))}};
    result.meta.type = "heatmap-cells";
    return onlyFrame(std::move(result));
}

} // namespace mdash
