#pragma once

#include "base/error.h"

namespace mdash {

/// Reports a matcher, silence or time interval that could not be applied to an alert. A request that has a RegexWatch fails with
/// @p problem. Otherwise it is logged and becomes a cluster warning. Any thread.
void reportRoutingProblem(const Error &problem);
/// The newest problem of the last ten minutes that no request failed with; empty if there is none.
[[nodiscard]] QString recentRoutingProblem();

} // namespace mdash
