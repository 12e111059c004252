#include "panels/fields/viewbuckets.h"

#include "base/computation.h"
#include "base/timeformat.h"
#include "frames/cellcounts.h"
#include "frames/numbertext.h"
#include "panels/fields/sourcehistograms.h"
#include "panels/fields/viewjoin.h"
#include "panels/fields/viewvalue.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>
#include <map>
#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// One bucket before the columns are made: its field and the limit that its name says.
struct Row
{
    const PanelField *time;
    const PanelField *field;
    std::optional<double> limit; // no number in the name: nothing; +Inf: infinity
};

std::optional<double> limitIn(std::string_view name)
{
    if (name == "+Inf" || name == "Inf" || name == "inf")
        return std::numeric_limits<double>::infinity();
    double limit = 0;
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), limit);
    return error == std::errc{} && end == name.data() + name.size() && !name.empty() ? std::optional(limit) : std::nullopt;
}

std::optional<double> limitOf(const PanelField &field)
{
    if (field.field.labels && field.field.labels->contains("le"))
        return limitIn(field.field.labels->at("le"));
    const auto limit = limitIn(field.name);
    return limit ? limit : limitIn(field.field.name);
}

std::vector<Row> rowsOf(const PanelFrames &frames)
{
    std::vector<Row> rows;
    for (const PanelFrame &frame : frames) {
        const PanelField *time = frame.first(FieldType::Time);
        for (const PanelField &field : frame.fields) {
            if (field.isNumber() && time)
                rows.push_back({time, &field, limitOf(field)});
        }
    }
    if (std::ranges::all_of(rows, [](const Row &row) { return row.limit.has_value(); }))
        std::ranges::stable_sort(rows, {}, [](const Row &row) { return *row.limit; });
    return rows;
}

/// Columns at these times, as wide as their distance; neighbours are put together if there are more than pixels.
std::vector<view::Bucket> columnsAt(const std::vector<std::int64_t> &times, std::size_t group, std::int64_t interval,
                                    const ViewContext &context)
{
    std::vector<view::Bucket> columns;
    for (std::size_t begin = 0; begin < times.size(); begin += group) {
        checkpoint();
        const std::size_t next = begin + group;
        const std::int64_t to = next < times.size() ? times[next] : times.back() + interval;
        columns.push_back({formatTimePattern(TimePoint(Millis(times[begin])), context.zone, "YYYY-MM-DD HH:mm:ss"),
                           static_cast<double>(times[begin]), static_cast<double>(to)});
    }
    return columns;
}

std::int64_t usualStep(const std::vector<std::int64_t> &times)
{
    std::int64_t least = 60'000;
    for (std::size_t row = 1; row < times.size(); ++row)
        least = row == 1 ? times[1] - times[0] : std::min(least, times[row] - times[row - 1]);
    return std::max<std::int64_t>(least, 1);
}

ValueFormat bucketFormat(const ViewInput &input, std::string_view defaultUnit)
{
    const JsonValue axis = input.options()["yAxis"];
    const auto decimals = numberWithin(axis["decimals"], 0, 20);
    return {axis["unit"].string(defaultUnit), decimals ? std::optional(static_cast<int>(*decimals)) : std::nullopt, input.context.format()};
}

std::vector<view::Bucket> rowBuckets(const std::vector<Row> &rows, const ViewInput &input)
{
    const ValueFormat format = bucketFormat(input, rows.front().field->options.unit);
    std::vector<view::Bucket> buckets;
    double below = 0;
    for (const Row &row : rows) {
        view::Bucket bucket;
        const double limit = row.limit.value_or(static_cast<double>(buckets.size() + 1));
        bucket.text = !row.limit ? row.field->name : std::isinf(limit) ? "∞" : format.format(limit).joined();
        bucket.from = below;
        bucket.to = std::isinf(limit) ? std::max(below * 2, below + 1) : limit;
        below = bucket.to;
        buckets.push_back(std::move(bucket));
    }
    return buckets;
}

/// @p layout says which bound of its bucket a series is named after.
void applyRowLayout(BucketGrid &grid, const Row &first, std::string_view layout)
{
    const auto &labels = first.field->field.labels;
    const bool isUpper = layout == "le" || (layout == "auto" && labels && labels->contains("le"));
    grid.namedBound = isUpper ? "upper" : layout == "ge" ? "lower" : "";
    for (std::size_t i = 0; layout == "ge" && i < grid.y.size(); ++i) {
        view::Bucket &row = grid.y[i];
        row.from = row.to;
        row.to = i + 1 < grid.y.size() ? grid.y[i + 1].to : std::max(row.from * 2, row.from + 1);
    }
}

/// Adds empty rows that reach to `min` and `max` of @p axis, as far as the row limit allows.
void extendToAxis(CellCounts &cells, const JsonValue &axis)
{
    Spread &up = cells.up;
    const auto placeOf = [&](std::string_view end) { return (up.scaled(numberIn(axis[end]).value_or(NAN)) - up.start) / up.size; };
    const auto rowsFor = [](double missing, std::size_t present) -> std::size_t {
        const auto room = static_cast<double>(maxBucketRows - std::min(present, maxBucketRows));
        return std::isfinite(missing) ? static_cast<std::size_t>(std::clamp(std::ceil(missing - 1e-9), 0.0, room)) : 0;
    };
    const std::size_t below = rowsFor(-placeOf("min"), up.count);
    const std::size_t height = below + up.count + rowsFor(placeOf("max") - static_cast<double>(up.count), below + up.count);
    if (height == up.count || cells.across.count > maxBucketColumns + 1)
        return;
    std::vector<double> counts(cells.across.count * height, NAN);
    for (std::size_t i = 0; i < cells.counts.size(); ++i)
        counts[i / up.count * height + below + i % up.count] = cells.counts[i];
    cells.counts = std::move(counts);
    up.start -= up.size * static_cast<double>(below);
    up.count = height;
}

/// Removes the rows outside `min` and `max` of @p axis. As in Grafana, this does not apply to a row for each series.
BucketGrid croppedToAxis(BucketGrid grid, const JsonValue &axis)
{
    const double min = numberIn(axis["min"]).value_or(-INFINITY), max = numberIn(axis["max"]).value_or(INFINITY);
    const auto isOutside = [&](const view::Bucket &row) { return (row.from < min && row.to <= min) || row.from > max; };
    std::size_t kept = 0;
    for (std::size_t i = 0; i < grid.cells.size(); ++i) {
        if (!isOutside(grid.y[i % grid.y.size()]))
            grid.cells[kept++] = grid.cells[i];
    }
    grid.cells.resize(kept);
    std::erase_if(grid.y, isOutside);
    return grid;
}

BucketGrid gridOf(CellCounts counted, const ViewInput &input)
{
    extendToAxis(counted, input.options()["yAxis"]);
    const Spread &across = counted.across;
    const Spread &up = counted.up;
    BucketGrid grid;
    std::vector<std::int64_t> times;
    for (std::size_t i = 0; i < across.count; ++i)
        times.push_back(wholeMillis(across.boundAt(i)));
    grid.x = columnsAt(times, 1, wholeMillis(across.size), input.context);
    const ValueFormat format = bucketFormat(input, {});
    for (std::size_t j = 0; j < up.count; ++j)
        grid.y.push_back({format.format(up.boundAt(j + 1)).joined(), up.boundAt(j), up.boundAt(j + 1)});
    grid.cells = std::move(counted.counts);
    return croppedToAxis(std::move(grid), input.options()["yAxis"]);
}

/// The cells of the transformation `heatmap`, if @p frame still has them all.
std::optional<CellCounts> cellsOfFrame(const PanelFrame &frame)
{
    const PanelField *x = frame.named("xMin");
    const PanelField *y = frame.named("yMin");
    const PanelField *count = frame.named("Count");
    if (!x || !y || !count || !count->isNumber() || !x->field.config.intervalMs || !y->field.config.intervalMs || frame.rows() == 0)
        return std::nullopt;
    std::size_t height = 1;
    while (height < frame.rows() && x->numberAt(height) == x->numberAt(0))
        ++height;
    if (frame.rows() % height != 0)
        return std::nullopt;
    const auto config = JsonDocument::parse(y->field.config.extraJson);
    Spread up{0, *y->field.config.intervalMs, height, config ? config->root()["custom"]["scaleDistribution"]["log"].number() : 0};
    up.start = up.scaled(y->numberAt(0).value_or(0));
    return CellCounts{{x->numberAt(0).value_or(0), *x->field.config.intervalMs, frame.rows() / height}, up, count->field.values.numbers()};
}

/// A series for each bucket, named after its upper bound, in which the counts of all histograms are added.
PanelFrames seriesOfBuckets(const SourceHistograms &source)
{
    std::vector<std::map<std::int64_t, double>> counts(source.buckets.size());
    for (const auto &histogram : source.histograms) {
        for (const auto &cell : histogram.cells)
            counts[source.bucketOf(cell)][cell.time] += cell.count;
    }
    PanelFrames series;
    for (std::size_t i = 0; i < counts.size(); ++i) {
        const std::string name = textOfValue(source.buckets[i].to);
        PanelField times{.field = plainField("Time", Column(FieldType::Time)), .name = "Time"};
        PanelField values{.field = plainField(name, Column()), .name = name, .options = source.histograms.front().counts->options};
        for (const auto &[time, count] : counts[i]) {
            times.field.values.append(time);
            values.field.values.append(count);
        }
        series.push_back({{}, {}, {}, {std::move(times), std::move(values)}});
    }
    return series;
}

/// A native histogram has no rows for a time without observations, so a column must not reach up to the next one.
void setNativeBounds(BucketGrid &grid, const SourceHistograms &source, const std::vector<std::int64_t> &times, std::size_t group)
{
    grid.y.front().from = source.finiteBounds(0).from;
    const double step = source.histograms.front().time->field.config.intervalMs.value_or(0);
    for (std::size_t i = 0; step > 0 && i < grid.x.size(); ++i)
        grid.x[i].to = std::min(grid.x[i].to, static_cast<double>(times[std::min((i + 1) * group, times.size()) - 1]) + step);
}

} // namespace

std::optional<BucketGrid> givenBuckets(const ViewInput &input, std::vector<Notice> &notices)
{
    if (auto cells = input.frames.empty() ? std::nullopt : cellsOfFrame(input.frames.front())) {
        noteFramesLeftOut(1, input.frames, notices);
        return gridOf(*std::move(cells), input);
    }
    const bool isNative = std::ranges::any_of(input.frames, isNativeHistogram);
    const SourceHistograms native = isNative ? readSourceHistograms(input.frames, notices) : SourceHistograms();
    const PanelFrames sparse = seriesOfBuckets(native);
    std::vector<Row> rows = rowsOf(isNative ? sparse : input.frames);
    if (rows.empty())
        return std::nullopt;
    if (rows.size() > maxBucketRows) {
        notices.push_back(
            {"warning", userText("panels.seriesLimited", u"The first %1 of %2 series are shown."_s, maxBucketRows, rows.size())});
        rows.resize(maxBucketRows);
    }
    std::vector<TimedValues> series;
    for (const Row &row : rows)
        series.push_back({row.time->field.values, row.field->field.values, std::nullopt, false});
    const JoinedSeries joined = joinOnTime(series);
    if (joined.times.empty())
        return std::nullopt;
    const auto wanted = std::min(maxBucketColumns, static_cast<std::size_t>(std::max(input.context.width, 1)));
    const std::size_t group = (joined.times.size() + wanted - 1) / wanted;
    BucketGrid grid;
    grid.x = columnsAt(joined.times, group, usualStep(joined.times), input.context);
    grid.y = rowBuckets(rows, input);
    if (isNative)
        setNativeBounds(grid, native, joined.times, group);
    else
        applyRowLayout(grid, rows.front(), input.options()["rowsFrame"]["layout"].string("auto"));
    grid.cells.reserve(grid.x.size() * grid.y.size());
    for (std::size_t column = 0; column < grid.x.size(); ++column) {
        for (const view::Numbers &values : joined.values) {
            double sum = std::nan("");
            for (std::size_t row = column * group; row < std::min((column + 1) * group, values.size()); ++row) {
                if (!std::isnan(values[row]))
                    sum = std::isnan(sum) ? values[row] : sum + values[row];
            }
            grid.cells.push_back(sum);
        }
    }
    return isNative ? croppedToAxis(std::move(grid), input.options()["yAxis"]) : std::move(grid);
}

std::optional<BucketGrid> countedBuckets(const ViewInput &input)
{
    std::vector<std::pair<double, double>> points;
    for (const Row &row : rowsOf(input.frames)) {
        const Column &times = row.time->field.values;
        for (std::size_t i = 0; i < times.size(); ++i) {
            const auto value = row.field->field.values.asNumber(i);
            if (value && std::isfinite(*value) && !times.isNull(i))
                points.emplace_back(static_cast<double>(times.times()[i]), *value);
        }
    }
    if (points.empty())
        return std::nullopt;
    const auto millis = [](TimePoint time) { return static_cast<double>(time.time_since_epoch().count()); };
    return gridOf(countedCells(points, input.options()["calculation"], millis(input.context.range.from), millis(input.context.range.to)),
                  input);
}

} // namespace mdash
