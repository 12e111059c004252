#pragma once

#include "features/alerting/templates/templaterun.h"

#include <functional>

namespace mdash::tmpl {

/// Resolves `.A.B` on @p value: record fields, map entries, and methods of labels, alerts, times and durations. The last element gets @p
/// arguments. Throws Failure.
[[nodiscard]] Value memberAt(Run &run, Value value, std::span<const std::string> path, std::span<const Value> arguments);
/// A map of the entries of @p all whose keys satisfy @p isWanted.
[[nodiscard]] Value entriesWhere(const Collection &all, const std::function<bool(const std::string &)> &isWanted);

} // namespace mdash::tmpl
