#pragma once

#include "features/queries/elastic/elastictarget.h"

namespace mdash {

/// If the innermost buckets are of time, a frame for each metric in each bucket around them, which give its labels; else one table.
[[nodiscard]] Result<Frames> elasticBucketFrames(const JsonValue &aggregations, const ElasticTarget &target);

/// Dates and truth values as the server writes them.
[[nodiscard]] std::string elasticKeyText(const JsonValue &bucket);

} // namespace mdash
