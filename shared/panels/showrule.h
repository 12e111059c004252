#pragma once

#include "base/clock.h"
#include "panels/dashboardmodel.h"
#include "panels/variables/scope.h"

namespace mdash {

/// Whether @p rule shows its panel or section, given the variables of @p scope and a time range of length @p range. Conditions that cannot
/// be evaluated are ignored: an unknown variable, an invalid pattern or duration, or a data condition on a row (no @p hasData). If a
/// variable has several selected values, one match is enough.
[[nodiscard]] bool isShownBy(const ShowRule &rule, const Scope &scope, Millis range, std::optional<bool> hasData);

} // namespace mdash
