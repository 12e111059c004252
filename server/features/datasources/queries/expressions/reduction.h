#pragma once

#include "base/timerange.h"
#include "features/datasources/queries/expressions/mathvalue.h"

namespace mdash {

// Fewer points, or other times: reduce and resample of server-side expressions. Pure functions.

enum class ReduceMode { Strict, DropNonNumbers, ReplaceNonNumbers };
struct ReduceOptions
{
    std::string reducer; // sum, mean, min, max, count, last, median
    ReduceMode mode = ReduceMode::Strict;
    double replacement = 0;
};
/// Of the values of one series. @p options has a known reducer.
[[nodiscard]] Maybe reduceValues(const std::vector<Maybe> &values, const ReduceOptions &options);
[[nodiscard]] ValueSet reduce(const ValueSet &set, const std::string &refId, const ReduceOptions &options);

struct ResampleOptions
{
    Millis window{0};
    std::string downsampler; // sum, mean, min, max, last
    std::string upsampler;   // pad, backfilling, fillna
};
/// Onto a grid that begins at range.from. Fails with Unprocessable if the window is longer than the range, or the grid
/// too fine, or a value is not a series; and over @p budget, before anything is computed.
[[nodiscard]] Result<ValueSet> resample(const ValueSet &set, const TimeRange &range, const ResampleOptions &options,
                                        const MemoryBudget &budget = {});

} // namespace mdash
