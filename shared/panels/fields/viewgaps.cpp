#include "panels/fields/viewgaps.h"

#include <algorithm>
#include <cmath>

namespace mdash {
namespace {

bool lacksPoints(const std::vector<std::int64_t> &times, double step, double from, double to)
{
    const auto isGap = [step](std::int64_t a, std::int64_t b) { return static_cast<double>(b) - static_cast<double>(a) > step; };
    return from < static_cast<double>(times.front()) - step || to > static_cast<double>(times.back()) + step ||
           std::ranges::adjacent_find(times, isGap) != times.end();
}

} // namespace

FilledSeries withGapsFilled(const Column &times, const Column &values, std::optional<double> stepMs, const TimeRange &range,
                            std::optional<double> filler, std::size_t maxAdded)
{
    const double step = stepMs.value_or(0);
    const auto from = static_cast<double>(range.from.time_since_epoch().count());
    const auto to = static_cast<double>(range.to.time_since_epoch().count());
    const bool hasGaps = step >= 1 && step < 1e15 && times.size() > 0 && !times.hasNulls() && lacksPoints(times.times(), step, from, to);
    if (values.type() != FieldType::Number || (!hasGaps && !(filler && values.hasNulls())))
        return {times, values};
    FilledSeries filled{Column(FieldType::Time), Column(FieldType::Number)};
    std::size_t added = 0;
    const auto addMissing = [&](double first, double end) {
        for (double time = first; hasGaps && time < end && std::abs(time) < 9e15 && (time == first || added < maxAdded);
             time += step, ++added) {
            filled.times.append(static_cast<std::int64_t>(time));
            filler ? filled.values.append(*filler) : filled.values.appendNull();
        }
    };
    for (std::size_t row = 0; row < times.size(); ++row) {
        const auto time = static_cast<double>(times.times()[row]);
        addMissing(row > 0 ? static_cast<double>(times.times()[row - 1]) + step
                           : time - std::ceil((time - from) / std::max(step, 1.0)) * step,
                   time);
        filled.times.appendFrom(times, row);
        filler &&values.isNull(row) ? filled.values.append(*filler) : filled.values.appendFrom(values, row);
    }
    addMissing(static_cast<double>(times.times().back()) + step, to);
    return filled;
}

} // namespace mdash
