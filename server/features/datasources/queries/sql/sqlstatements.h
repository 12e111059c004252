#pragma once

#include "base/error.h"
#include "panels/queries/sqlscanner.h"

#include <vector>

namespace mdash {

/// Splits @p sql into statements that are sent one by one, skipping blanks and comments. The server's read-only transaction is what
/// prevents writes. Unless @p allowsWrites is set, fails with Forbidden for statements that could end that transaction or have effects
/// outside it.
[[nodiscard]] Result<std::vector<std::string>> sqlStatementsOf(std::string_view sql, SqlDialect dialect, bool allowsWrites);

/// Before version 16, PostgreSQL lets a running statement reset `transaction_read_only`. Returns the built-in function or view through
/// which @p statement could do that, or an empty string.
[[nodiscard]] std::string findReadOnlyReset(std::string_view statement);

/// Fails with InvalidInput if @p word is one word that begins no known statement, which is a typing mistake rather than a write.
[[nodiscard]] Result<void> checkKnownSqlVerb(std::string_view word);

/// A Forbidden error for a statement with @p words on a read-only data source.
[[nodiscard]] tl::unexpected<Error> sqlReadOnlyRejection(std::string_view words);

} // namespace mdash
