#pragma once

#include "base/json.h"
#include "features/datasources/queries/traces/spanframes.h"

namespace mdash {

/// The spans of the `data` of the older API.
[[nodiscard]] Result<SpanRecords> readJaegerSpans(const JsonValue &traces, const MemoryCharge &memory);
/// Removes the traces of which no span has all @p tags. Returns whether there were any.
bool dropTracesWithoutTags(SpanRecords &spans, const Labels &tags);
/// One row per trace, the newest first.
[[nodiscard]] Frame jaegerSearchTable(const SpanRecords &spans, const std::string &sourceUid);
[[nodiscard]] Frames jaegerDependencyGraph(const JsonValue &dependencies, const std::string &refId);

} // namespace mdash
