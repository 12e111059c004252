#pragma once

#include "base/timerange.h"
#include "frames/frame.h"

#include <optional>

namespace mdash {

struct FilledSeries
{
    Column times;
    Column values;
};

/// A series of numbers with a row for every point that is missing within @p range, if its points are due every @p stepMs. Those
/// rows, and nulls, hold @p filler or null. Beyond @p mostAdded rows, each further gap gets one row.
[[nodiscard]] FilledSeries withGapsFilled(const Column &times, const Column &values, std::optional<double> stepMs, const TimeRange &range,
                                          std::optional<double> filler, std::size_t mostAdded);

} // namespace mdash
