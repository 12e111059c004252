#pragma once

#include "base/clock.h"
#include "panels/dashboardmodel.h"
#include "panels/variables/scope.h"

namespace mdash {

/// Whether @p rule shows what it belongs to, with the variables of @p scope and a time range of the length @p range.
/// A test that cannot be made does not count: an unknown variable, a bad pattern or duration, data of a row (no @p hasData).
/// Of several chosen values one must fit.
[[nodiscard]] bool isShownBy(const ShowRule &rule, const Scope &scope, Millis range, std::optional<bool> hasData);

} // namespace mdash
