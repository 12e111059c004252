#pragma once

#include "base/json.h"
#include "features/datasources/queries/traces/spanframes.h"

namespace mdash {

/// The spans of the `data` of the older API.
[[nodiscard]] Result<SpanRecords> readJaegerSpans(const JsonValue &traces, const MemoryCharge &memory);
/// One row per trace, the newest first.
[[nodiscard]] Frame jaegerSearchTable(const SpanRecords &spans, const std::string &sourceUid);
[[nodiscard]] Frames jaegerDependencyGraph(const JsonValue &dependencies, const std::string &refId);

} // namespace mdash
