#include "features/alerting/evaluation/nativehistogram.h"

#include "base/json.h"
#include "base/try.h"
#include "features/datasources/queries/prometheus/promanswer.h"

#include <algorithm>
#include <cmath>
#include <protozero/pbf_writer.hpp>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t lowerBoundColumn = 1, upperBoundColumn = 2, bucketCountColumn = 3;
constexpr int lowestSchema = -4, highestSchema = 8;

/// A bucket other than the zero bucket, with its bounds as distances from zero.
struct ExponentialBucket
{
    double inner = 0, outer = 0, count = 0;
    bool isNegative = false;
};

struct HistogramBuckets
{
    std::vector<ExponentialBucket> others;
    double zeroThreshold = 0, zeroCount = 0;
};

HistogramBuckets bucketsOfHistogram(const Frame &frame)
{
    HistogramBuckets buckets;
    for (std::size_t row = 0; row < frame.rows(); ++row) {
        const auto cell = [&](std::size_t column) { return frame.fields[column].values.asNumber(row).value_or(0); };
        const double low = cell(lowerBoundColumn), high = cell(upperBoundColumn), count = cell(bucketCountColumn);
        if (low == -high && std::isfinite(high)) {
            buckets.zeroThreshold = high;
            buckets.zeroCount = count;
        } else {
            buckets.others.push_back(high > 0 ? ExponentialBucket{low, high, count, false} : ExponentialBucket{-high, -low, count, true});
        }
    }
    std::ranges::sort(buckets.others, [](const auto &a, const auto &b) { return std::strong_order(a.outer, b.outer) < 0; });
    return buckets;
}

/// The index of the bucket that ends at @p bound. Bucket i ends at 2^(i / 2^schema).
std::optional<int> bucketIndexOf(double bound, int schema)
{
    const double index = std::ldexp(std::log2(bound), schema);
    return std::abs(index - std::round(index)) < 1e-6 ? std::optional(static_cast<int>(std::lround(index))) : std::nullopt;
}

/// The zero bucket can overlap the innermost bucket, whose inner bound is then the zero threshold.
bool fitsSchema(const std::vector<ExponentialBucket> &buckets, int schema)
{
    return std::ranges::all_of(buckets, [&](const ExponentialBucket &bucket) {
        const std::optional<int> index = bucketIndexOf(bucket.outer, schema);
        return index && (bucketIndexOf(bucket.inner, schema) == *index - 1 ||
                         (bucket.outer == buckets.front().outer && std::ldexp(std::log2(bucket.inner), schema) > *index - 1));
    });
}

/// The highest resolution that fits, so that an empty histogram does not coarsen those that it is added to.
Result<int> schemaOfBuckets(const std::vector<ExponentialBucket> &buckets)
{
    for (int schema = highestSchema; schema >= lowestSchema; --schema) {
        if (fitsSchema(buckets, schema))
            return schema;
    }
    return fail(
        ErrorCode::Unprocessable,
        userText("evaluation.customBuckets", u"a native histogram with custom buckets cannot be recorded: expected exponential buckets"_s));
}

/// Writes `BucketSpan{1: offset, 2: length}` for each run of adjacent buckets on one side of zero, and their counts.
void writeHistogramSide(protozero::pbf_writer &message, const std::vector<ExponentialBucket> &buckets, int schema, bool isNegative)
{
    std::vector<std::pair<int, std::uint32_t>> spans;
    std::vector<double> counts;
    int next = 0;
    for (const ExponentialBucket &bucket : buckets) {
        if (bucket.isNegative != isNegative)
            continue;
        const int index = bucketIndexOf(bucket.outer, schema).value_or(0);
        if (spans.empty() || index != next)
            spans.emplace_back(index - next, 0);
        ++spans.back().second;
        next = index + 1;
        counts.push_back(bucket.count);
    }
    for (const auto &[offset, length] : spans) {
        protozero::pbf_writer span(message, isNegative ? 8 : 11);
        span.add_sint32(1, offset);
        span.add_uint32(2, length);
    }
    message.add_packed_double(isNegative ? 10 : 13, counts.begin(), counts.end());
}

} // namespace

bool isNativeHistogram(const Frame &frame)
{
    return frame.meta.type == "heatmap-cells" && !frame.meta.resultType.empty() && frame.fields.size() > bucketCountColumn;
}

Labels labelsOfHistogram(const Frame &frame)
{
    return frame.fields[bucketCountColumn].labels.value_or(Labels());
}

/// `Histogram{2: count, 3: sum, 4: schema, 5: zero threshold, 7: zero count, 8 and 10: negative buckets, 11 and 13: positive buckets}`.
Result<std::string> encodeHistogram(const Frame &frame)
{
    const HistogramBuckets buckets = bucketsOfHistogram(frame);
    const int schema = TRY(schemaOfBuckets(buckets.others));
    const auto totals = TRY(JsonDocument::parse(frame.meta.customJson));
    const bool isOverlapped = !buckets.others.empty() && !bucketIndexOf(buckets.others.front().inner, schema);
    std::string bytes;
    protozero::pbf_writer message(bytes);
    message.add_double(2, parseSampleValue(totals.root()["count"].string()));
    message.add_double(3, parseSampleValue(totals.root()["sum"].string()));
    message.add_sint32(4, schema);
    message.add_double(5, isOverlapped ? buckets.others.front().inner : buckets.zeroThreshold);
    message.add_double(7, buckets.zeroCount);
    for (const bool isNegative : {true, false})
        writeHistogramSide(message, buckets.others, schema, isNegative);
    return bytes;
}

} // namespace mdash
