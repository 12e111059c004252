#pragma once

#include "base/json.h"
#include "panels/fields/viewcontext.h"
#include "panels/panelview.h"

namespace mdash {

struct LinkedSpan
{
    std::string traceId, spanId, name, service;
    double start = 0, duration = 0; // ms
    Labels tags; // its own and those of its service
};

/// The links to logs and metrics that @p jsonData, of a data source of traces, defines for @p span. `field` is `logs` or `metrics`.
[[nodiscard]] view::Links linksOfSpan(const LinkedSpan &span, const JsonValue &jsonData, const ViewContext &context);

} // namespace mdash
