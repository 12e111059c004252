#pragma once

#include "features/alerting/templates/templaterun.h"

#include <functional>

namespace mdash::tmpl {

/// `.A.B` of @p value: fields of records, entries of maps, and methods of labels, alerts, times and durations. The last one gets
/// @p arguments. Throws Failure.
[[nodiscard]] Value memberAt(Run &run, Value value, std::span<const std::string> path, std::span<const Value> arguments);
/// The map of those entries of @p all whose keys are wanted.
[[nodiscard]] Value entriesWhere(const Collection &all, const std::function<bool(const std::string &)> &isWanted);

} // namespace mdash::tmpl
