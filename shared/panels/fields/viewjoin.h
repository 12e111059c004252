#pragma once

#include "frames/frame.h"
#include "panels/panelview.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace mdash {

/// One series before it is joined with others. Times beyond the last value have none.
struct TimedValues
{
    const Column &times; // type Time
    const Column &values; // type Number or Boolean
    std::optional<double> intervalMs; // distance that its points should have: a longer one is a gap
    bool nullsAsZero = false;
};

/// Series on one common x.
struct JoinedSeries
{
    CheckedVector<std::int64_t> times; // ascending, epoch ms
    CheckedVector<view::Numbers> values; // one a series, NaN = none
    /// Per series: distance in ms up to which neighbours belong together although other series have points between
    /// them.
    CheckedVector<std::optional<double>> bridges;
    std::size_t notFinite = 0; // NaN and infinities that became "none"
    bool isCoarse = false;     // the series have too many different times: they show the extremes of short stretches
};

/// Joins on time. Rows without a time are left out; of equal times within a series the last counts. At most 8 million values
/// come out, however little the times have in common.
[[nodiscard]] JoinedSeries joinOnTime(const std::vector<TimedValues> &series);

/// Keeps the least and the greatest value of every series in each of @p columns slices of time, in their order, so that
/// peaks stay visible. False, and nothing done, if there are not more than two points a slice.
bool reduceToColumns(JoinedSeries &joined, std::size_t columns);

/// @p times as start, step and count if they are evenly spaced.
[[nodiscard]] view::Times compactTimes(std::vector<std::int64_t> times);

/// The reverse of compactTimes().
[[nodiscard]] std::vector<std::int64_t> expandedTimes(const view::Times &times);

} // namespace mdash
