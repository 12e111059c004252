#pragma once

#include "features/datasources/queries/sql/sqlconnection.h"

namespace mdash {

/// MySQL writes times in the session's zone, without an offset. Moves the times of @p table, which were read as UTC, to the moments that
/// UNIX_TIMESTAMP() gives on @p connection. Only the server knows the rules of its zone. Adds an `info` notice if a time is ambiguous.
[[nodiscard]] Result<void> placeMySqlTimes(Frame &table, SqlConnection &connection);

} // namespace mdash
