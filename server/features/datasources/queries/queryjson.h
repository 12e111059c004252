#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

struct Response;

// The bodies of POST /api/ds/query.

/// Fails with InvalidInput, messageId query.noQueries, query.invalidDatasourceId or query.tooManyQueries.
[[nodiscard]] Result<std::vector<DataQuery>> readQueryRequest(const JsonValue &body, TimePoint now);

/// `{"results":{"A":{"status":200,"frames":[…]}}}`. For a server administrator, errors say why a connection failed.
[[nodiscard]] std::string writeQueryResults(const QueryResults &results, bool isServerAdmin = false);
/// Charges what writeQueryResults() will need to the budget of @p results. Also fails if one of the results is over that budget.
[[nodiscard]] Result<MemoryCharge> chargeOutput(const QueryResults &results);
/// A response with the JSON @p body, which holds @p memory until it is sent.
[[nodiscard]] Response chargedResponse(std::string body, MemoryCharge memory, int status = 200);
[[nodiscard]] bool hasError(const QueryResults &results);

} // namespace mdash
