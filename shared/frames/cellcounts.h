#pragma once

#include "base/json.h"
#include "frames/checkedvector.h"

#include <cmath>
#include <optional>
#include <vector>

namespace mdash {

inline constexpr std::size_t maxBucketRows = 400;
inline constexpr std::size_t maxBucketColumns = 1'000;

/// Buckets of equal width `size`, beginning at `start`. With a `logBase`, both are exponents.
struct Spread
{
    double start = 0;
    double size = 1;
    std::size_t count = 1;
    double logBase = 0; // 2, 10, or 0 for a linear scale

    /// Not finite for a value that a logarithmic scale cannot represent.
    [[nodiscard]] double scaled(double value) const { return logBase == 0 ? value : logBase == 2 ? std::log2(value) : std::log10(value); }

    /// Returns the lower bound of bucket number @p position.
    [[nodiscard]] double boundAt(std::size_t position) const
    {
        const double bound = start + size * static_cast<double>(position);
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
    CheckedVector<double> counts; // in column-major order
};

/// Counts the @p points in each cell of a heatmap between two times. There must be at least one point, and each is a time and a finite
/// value. @p calculation has `xBuckets` and `yBuckets`.
[[nodiscard]] CellCounts countedCells(const std::vector<std::pair<double, double>> &points, const JsonValue &calculation, double from,
                                      double to);

} // namespace mdash
