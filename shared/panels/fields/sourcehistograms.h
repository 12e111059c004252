#pragma once

#include "panels/fields/fieldoptions.h"

namespace mdash {

/// Histograms that a data source has counted, on common buckets. Points into the frames.
struct SourceHistograms
{
    struct Bounds
    {
        double from, to; // may be infinite
        friend auto operator<=>(const Bounds &, const Bounds &) = default;
    };
    struct Cell
    {
        std::int64_t time;
        Bounds bounds;
        double count;
    };
    struct Histogram
    {
        std::string name;
        const PanelField *time, *counts;
        std::vector<Cell> cells{};
    };

    CheckedVector<Histogram> histograms;
    CheckedVector<Bounds> buckets; // ascending, without gaps or overlaps

    [[nodiscard]] std::size_t bucketOf(const Cell &cell) const;
    /// The bounds of a bucket, with a finite stand-in for an infinite one.
    [[nodiscard]] Bounds finiteBounds(std::size_t bucket) const;
};

/// A native histogram of Prometheus, which has a row for each time and bucket that is not empty.
[[nodiscard]] bool isNativeHistogram(const PanelFrame &frame);

/// Reads native histograms, and classic ones in the heatmap format. If there are any, a notice says that other frames are left out.
[[nodiscard]] SourceHistograms readSourceHistograms(const PanelFrames &frames, std::vector<Notice> &notices);

} // namespace mdash
