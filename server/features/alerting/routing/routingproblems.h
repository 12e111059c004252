#pragma once

#include "base/error.h"

namespace mdash {

/// Reports a matcher, silence or time interval that could not be applied to an alert. A request that has a RegexBudget fails with @p
/// problem. Otherwise the problem is logged and becomes a cluster warning. Callable from any thread.
void reportRoutingProblem(const Error &problem);
/// The latest problem of the last ten minutes that did not fail a request, or empty if there is none.
[[nodiscard]] UserText recentRoutingProblem();

} // namespace mdash
