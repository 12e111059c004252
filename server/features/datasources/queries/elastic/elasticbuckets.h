#pragma once

#include "features/datasources/queries/elastic/elastictarget.h"

namespace mdash {

/// If the innermost buckets are time buckets, returns a frame per metric and enclosing bucket, labelled with the enclosing buckets' keys.
/// Otherwise returns one table.
[[nodiscard]] Result<Frames> elasticBucketFrames(const JsonValue &aggregations, const ElasticTarget &target);

/// Dates and booleans keep the server's formatting.
[[nodiscard]] std::string elasticKeyText(const JsonValue &bucket);

} // namespace mdash
