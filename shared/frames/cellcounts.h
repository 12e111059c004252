#pragma once

#include "base/json.h"

#include <cmath>
#include <optional>
#include <vector>

namespace mdash {

inline constexpr std::size_t mostBucketRows = 400;
inline constexpr std::size_t mostBucketColumns = 1'000;

/// Where values are counted: equal stretches from `start`, `size` wide.
struct Spread
{
    double start = 0;
    double size = 1;
    std::size_t count = 1;

    [[nodiscard]] std::optional<std::size_t> placeOf(double value) const
    {
        const double place = std::floor((value - start) / size);
        if (!(place >= 0) || place >= static_cast<double>(count))
            return std::nullopt;
        return static_cast<std::size_t>(place);
    }
};

struct CellCounts
{
    Spread across;
    Spread up;
    std::vector<double> counts; // column by column
};

/// How many of @p points (time, finite value; at least one) lie in each cell of a heatmap between two times. @p calculation has `xBuckets`
/// and `yBuckets`.
[[nodiscard]] CellCounts countedCells(const std::vector<std::pair<double, double>> &points, const JsonValue &calculation, double from,
                                      double to);

} // namespace mdash
