#pragma once

#include "base/error.h"

#include <string_view>

// InfluxDB has no read-only mode, and version 1 also runs writes that come by GET. These checks therefore split a query exactly as
// InfluxDB's scanners do, which QueryLexer does not. They pass a text that the server cannot parse, because it runs no part of one.
namespace mdash {

/// Fails with Forbidden unless each statement is SELECT, SHOW or EXPLAIN, without INTO.
[[nodiscard]] Result<void> checkInfluxQlOnlyReads(std::string_view text);

/// Fails with Forbidden if the script can reach a function that writes, or that sends a request of its own choice to a server.
[[nodiscard]] Result<void> checkFluxOnlyReads(std::string_view text);

/// Whether @p name is a function that writes and needs no import.
[[nodiscard]] bool isFluxWriteFunction(std::string_view name);

} // namespace mdash
