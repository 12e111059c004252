#include "panels/fields/sourcehistograms.h"

#include "base/computation.h"
#include "frames/cellcounts.h"
#include "frames/fieldnames.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>
#include <cmath>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using BucketBounds = SourceHistograms::Bounds;

std::string histogramNameOf(const PanelField &counts)
{
    Labels labels = counts.field.labels.value_or(Labels());
    labels.erase("le");
    const auto metric = labels.extract("__name__");
    const std::string name = (metric ? metric.mapped() : std::string()) + labelsText(labels);
    return name.empty() ? "count" : name;
}

SourceHistograms::Histogram nativeCellsOf(const PanelFrame &frame)
{
    const PanelField *time = frame.first(FieldType::Time), *counts = frame.named("count");
    const Column &from = frame.named("yMin")->field.values, &to = frame.named("yMax")->field.values;
    SourceHistograms::Histogram histogram{frame.name.empty() ? histogramNameOf(*counts) : frame.name, time, counts};
    if (!counts->options.displayName.empty() || !counts->field.config.displayName.empty())
        histogram.name = counts->name;
    for (std::size_t row = 0; row < frame.rows(); ++row) {
        const BucketBounds bounds{from.asNumber(row).value_or(NAN), to.asNumber(row).value_or(NAN)};
        if (bounds.from <= bounds.to)
            histogram.cells.push_back({time->field.values.times()[row], bounds, counts->numberAt(row).value_or(0)});
    }
    return histogram;
}

/// No cells unless each number field is named after its upper bound.
SourceHistograms::Histogram classicCellsOf(const PanelFrame &frame)
{
    const PanelField *time = frame.first(FieldType::Time), *first = frame.first(FieldType::Number);
    if (frame.meta.type != "heatmap-rows" || !time || !first)
        return {};
    SourceHistograms::Histogram histogram{histogramNameOf(*first), time, first};
    double below = -HUGE_VAL;
    for (const PanelField &field : frame.fields) {
        if (!field.isNumber())
            continue;
        bool isBound = false;
        const double bound = QByteArray::fromStdString(field.field.name).toLower().toDouble(&isBound);
        if (!isBound || std::isnan(bound) || bound < below)
            return {};
        const BucketBounds bounds{&field == first && bound > 0 ? 0 : below, bound};
        for (std::size_t row = 0; row < frame.rows(); ++row)
            histogram.cells.push_back({time->field.values.times()[row], bounds, field.numberAt(row).value_or(0)});
        below = bound;
    }
    return histogram;
}

/// Fills the gap up to @p next: with the buckets that an exponential histogram left out if there is @p room, else with a single one.
void appendEmptyBuckets(std::vector<BucketBounds> &buckets, const BucketBounds &next, double &room)
{
    constexpr double tolerance = 1e-6;
    const BucketBounds last = buckets.back();
    const double factor = next.to / next.from, missing = std::log(next.from / last.to) / std::log(factor);
    const bool isExponential = std::abs(last.to / last.from - factor) < tolerance && std::abs(missing - std::round(missing)) < tolerance;
    if (isExponential && missing > 1 && missing <= room) {
        room -= missing;
        for (auto left = std::lround(missing); left > 1; --left)
            buckets.push_back({buckets.back().to, buckets.back().to * factor});
    }
    buckets.push_back({buckets.back().to, next.from});
}

std::vector<BucketBounds> commonBuckets(const std::set<BucketBounds> &all, std::vector<Notice> &notices)
{
    std::vector<BucketBounds> buckets;
    double room = static_cast<double>(maxBucketRows) - 2 * static_cast<double>(all.size());
    bool overlaps = false;
    for (const BucketBounds &bounds : all) {
        if (!buckets.empty() && (bounds.from < buckets.back().to || bounds.to == buckets.back().to)) {
            buckets.back().to = std::max(buckets.back().to, bounds.to);
            overlaps = true;
            continue;
        }
        if (!buckets.empty() && bounds.from > buckets.back().to)
            appendEmptyBuckets(buckets, bounds, room);
        buckets.push_back(bounds);
    }
    if (overlaps)
        notices.push_back(
            {"info", userText("panels.bucketsMerged", u"The histograms have different buckets. Those that overlap are merged."_s)});
    return buckets;
}

} // namespace

std::size_t SourceHistograms::bucketOf(const Cell &cell) const
{
    checkpoint();
    auto found = std::ranges::lower_bound(buckets, cell.bounds.to, {}, &Bounds::to);
    if (found == buckets.end())
        throw std::out_of_range("a histogram cell is beyond the last bucket");
    if (std::next(found) != buckets.end() && *std::next(found) == cell.bounds) // a zero bucket without width, after a gap
        ++found;
    return static_cast<std::size_t>(found - buckets.begin());
}

SourceHistograms::Bounds SourceHistograms::finiteBounds(std::size_t bucket) const
{
    auto [from, to] = buckets[bucket];
    if (std::isinf(from))
        from = to > 0 || std::isinf(to) ? 0 : to * 2 - 1;
    return {from, std::isinf(to) ? std::max(from * 2, from + 1) : to};
}

bool isNativeHistogram(const PanelFrame &frame)
{
    return frame.meta.type == "heatmap-cells" && frame.first(FieldType::Time) && frame.named("yMin") && frame.named("yMax") &&
           frame.named("count");
}

SourceHistograms readSourceHistograms(const PanelFrames &frames, std::vector<Notice> &notices)
{
    SourceHistograms read;
    std::set<BucketBounds> all;
    for (const PanelFrame &frame : frames) {
        auto histogram = isNativeHistogram(frame) ? nativeCellsOf(frame) : classicCellsOf(frame);
        for (const SourceHistograms::Cell &cell : histogram.cells) {
            checkpoint();
            all.insert(cell.bounds);
        }
        if (!histogram.cells.empty())
            read.histograms.push_back(std::move(histogram));
    }
    read.buckets = commonBuckets(all, notices);
    if (!read.histograms.empty())
        noteFramesLeftOut(read.histograms.size(), frames, notices);
    return read;
}

} // namespace mdash
