#pragma once

#include "base/error.h"
#include "frames/frame.h"

namespace mdash {

/// Whether @p frame is a native histogram in the result of a rule's Prometheus query.
[[nodiscard]] bool isNativeHistogram(const Frame &frame);
[[nodiscard]] Labels labelsOfHistogram(const Frame &frame);

/// The histogram of an instant query as the remote write message `Histogram`, without its timestamp. The query API returns only the bounds
/// of filled buckets. They determine an exponential schema, but not custom buckets, for which this fails with Unprocessable.
[[nodiscard]] Result<std::string> encodeHistogram(const Frame &frame);

} // namespace mdash
