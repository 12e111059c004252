#pragma once

#include "base/error.h"
#include "panels/queries/sqlscanner.h"

#include <vector>

namespace mdash {

/// The statements of @p sql, to be sent one by one; none for blanks and comments. It is the server's read-only transaction that keeps
/// data from being changed. Unless @p allowsWrites, this fails with Forbidden for what could end that transaction or acts beside it.
[[nodiscard]] Result<std::vector<std::string>> sqlStatementsOf(std::string_view sql, SqlFlavour flavour, bool allowsWrites);

} // namespace mdash
