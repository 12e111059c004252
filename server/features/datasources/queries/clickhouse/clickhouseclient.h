#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// Runs @p sql read-only, and gives its table to @p finish. With @p keepsText, numbers stay strings, so that IDs keep all their digits.
[[nodiscard]] Result<QueryStep> askClickHouse(const SourceQuery &asked, std::string sql, bool keepsText,
                                              std::function<Result<Frames>(Frame)> finish);

/// The port of the HTTP interface. For the native protocol's standard ports, it is the standard one.
[[nodiscard]] Result<qint64> clickHouseHttpPort(const JsonValue &settings);

} // namespace mdash
