#pragma once

#include "base/error.h"
#include "panels/queries/sqlscanner.h"
#include "panels/variables/scope.h"

namespace mdash {

/// interpolateQuery() for SQL. A viewer's input becomes a string or a number, or is rejected. Variables in comments get no values.
[[nodiscard]] Result<std::string> interpolateSql(std::string_view text, const Scope &scope, SqlDialect dialect);

/// Replaces ClickHouse's `$__conditionalAll(condition, $variable)` by `1=1` if the variable is All or empty, and otherwise by the
/// condition.
[[nodiscard]] std::string withConditionalAll(std::string_view text, const Scope &scope);

} // namespace mdash
