#pragma once

#include "features/queries/datasourcequery.h"

namespace mdash {

// The bodies of POST /api/ds/query.

/// Fails with InvalidInput, messageId query.noQueries, query.invalidDatasourceId or query.tooManyQueries.
[[nodiscard]] Result<std::vector<DataQuery>> readQueryRequest(const JsonValue &body, TimePoint now);

/// `{"results":{"A":{"status":200,"frames":[…]}}}`. For a server administrator, errors say why a connection failed.
[[nodiscard]] std::string writeQueryResults(const QueryResults &results, bool isServerAdmin = false);
[[nodiscard]] bool hasError(const QueryResults &results);

} // namespace mdash
