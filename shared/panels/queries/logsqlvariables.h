#pragma once

#include "base/error.h"
#include "panels/variables/scope.h"

namespace mdash {

/// interpolateQuery() for LogsQL. A list after `field:` or `label=` becomes `in(…)`. A viewer's input becomes a string or a number.
[[nodiscard]] Result<std::string> interpolateLogsQl(std::string_view text, const Scope &scope);

} // namespace mdash
