#pragma once

#include "base/json.h"

#include <cmath>
#include <optional>
#include <vector>

namespace mdash {

inline constexpr std::size_t mostBucketRows = 400;
inline constexpr std::size_t mostBucketColumns = 1'000;

/// Where values are counted: equal stretches from `start`, `size` wide. With a `logBase`, both are exponents.
struct Spread
{
    double start = 0;
    double size = 1;
    std::size_t count = 1;
    double logBase = 0; // 2, 10, or 0 for a linear scale

    /// Not finite for a value that a logarithmic scale does not have.
    [[nodiscard]] double scaled(double value) const { return logBase == 0 ? value : logBase == 2 ? std::log2(value) : std::log10(value); }

    /// Where stretch number @p place begins.
    [[nodiscard]] double boundAt(std::size_t place) const
    {
        const double bound = start + size * static_cast<double>(place);
        return logBase == 0 ? bound : std::pow(logBase, bound);
    }

    [[nodiscard]] std::optional<std::size_t> placeOf(double value) const
    {
        const double place = std::floor(scaled(value) / size) - std::round(start / size);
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
