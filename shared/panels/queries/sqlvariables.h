#pragma once

#include "base/error.h"
#include "panels/queries/sqlscanner.h"
#include "panels/variables/scope.h"

namespace mdash {

/// interpolateQuery() for SQL. A viewer's input becomes a string or a number, or is rejected. Variables in comments get no values.
[[nodiscard]] Result<std::string> interpolateSql(std::string_view text, const Scope &scope, SqlDialect dialect);

} // namespace mdash
