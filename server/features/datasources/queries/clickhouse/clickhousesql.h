#pragma once

#include "base/error.h"
#include "base/timerange.h"

namespace mdash {

/// Expands the macros of @p sql. Fails with Forbidden unless it is a single statement that reads: the server's `readonly=2` would still
/// allow some others, such as INSERT INTO FUNCTION.
[[nodiscard]] Result<std::string> clickHouseStatement(std::string_view sql, const TimeRange &range, Millis interval);

} // namespace mdash
