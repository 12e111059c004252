#pragma once

#include "base/json.h"
#include "features/datasources/queries/traces/spanframes.h"

namespace mdash {

/// The spans of OTLP's TracesData in JSON, with hexadecimal or Base64 IDs. Each repeats its resource, so they are charged to @p memory.
[[nodiscard]] Result<SpanRecords> readOtlpSpans(const JsonValue &traces, const MemoryCharge &memory);

/// An AnyValue as plain JSON.
[[nodiscard]] std::string plainOtlpValue(const JsonValue &value);
/// A 64-bit integer, which JSON may have as a string. One that is left out is 0.
[[nodiscard]] std::int64_t otlpInteger(const JsonValue &value);

} // namespace mdash
