#pragma once

#include "base/error.h"
#include "panels/queries/sqlscanner.h"

#include <vector>

namespace mdash {

/// The statements of @p sql, to be sent one by one; none for blanks and comments. It is the server's read-only transaction that keeps
/// data from being changed. Unless @p allowsWrites, this fails with Forbidden for what could end that transaction or acts beside it.
[[nodiscard]] Result<std::vector<std::string>> sqlStatementsOf(std::string_view sql, SqlFlavour flavour, bool allowsWrites);

/// Before version 16, PostgreSQL lets a running statement reset `transaction_read_only`. The built-in function or view by which
/// @p statement could do that; or empty.
[[nodiscard]] std::string whatMayResetReadOnly(std::string_view statement);

/// Forbidden: a read-only data source does not run a statement with @p words.
[[nodiscard]] tl::unexpected<Error> sqlReadOnlyRefusal(std::string_view words);

} // namespace mdash
