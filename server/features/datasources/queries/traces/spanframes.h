#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

/// One span, from any API.
struct SpanRecord
{
    std::string traceId, spanId, parentId, name, service, serviceNamespace;
    double start = 0, duration = 0; // ms
    std::string kind, statusMessage, library, libraryVersion, traceState;
    double statusCode = 0; // 2 is an error
    std::string serviceTags = "[]", tags = "[]", logs = "[]", references = "[]", warnings = "null", stackTraces = "null"; // JSON
};
using SpanRecords = std::vector<SpanRecord>;

enum class TraceFormat { Jaeger, Otlp };

/// One row per span. Fails with NotFound if there is none.
[[nodiscard]] Result<Frames> traceFrames(SpanRecords spans, TraceFormat format, const std::string &sourceUid, const std::string &traceId);

[[nodiscard]] bool isTraceId(std::string_view text);
[[nodiscard]] UserText expectedTraceId();

/// FieldConfig::extraJson that links a column of trace IDs, or with @p traceField a column of span IDs, to the trace view.
[[nodiscard]] std::string traceLinkConfig(const std::string &sourceUid, const std::string &traceField = {});

} // namespace mdash
