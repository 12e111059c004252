#pragma once

#include "base/json.h"
#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

/// The result of a search as a row per trace, with its spans nested: as tables for panels, and otherwise as JSON.
[[nodiscard]] Frame tempoTracesTable(const JsonValue &traces, const std::string &sourceUid, bool isForPanel);
/// The same as a row per span.
[[nodiscard]] Frame tempoSpansTable(const JsonValue &traces, const std::string &sourceUid);
/// The result of a metrics query, a frame per series.
[[nodiscard]] Frames tempoSeries(const JsonValue &series, const DataQuery &query, bool isInstant);

} // namespace mdash
