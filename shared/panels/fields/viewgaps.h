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

/// Returns a number series with a row for each missing point in @p range, given that points are expected every @p stepMs. Added rows and
/// nulls get @p filler, or null without one. After @p maxAdded rows, each further gap gets only one row.
[[nodiscard]] FilledSeries withGapsFilled(const Column &times, const Column &values, std::optional<double> stepMs, const TimeRange &range,
                                          std::optional<double> filler, std::size_t maxAdded);

} // namespace mdash
