#pragma once

#include "base/error.h"
#include "panels/queries/sqlscanner.h"
#include "panels/variables/scope.h"

namespace mdash {

/// interpolateQuery() for SQL. What a viewer typed becomes a string or a number, or is refused. Comments get no values.
[[nodiscard]] Result<std::string> interpolateSql(std::string_view text, const Scope &scope, SqlFlavour flavour);

} // namespace mdash
