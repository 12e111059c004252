#pragma once

#include "features/datasources/queries/datasourcehttp.h"

namespace mdash {

/// A request to @p path below `api/v2/` of an Alertmanager data source. Fails for another type or an unknown implementation.
[[nodiscard]] Result<EgressRequest> alertmanagerApiRequest(const DataSourceSettings &source, std::string_view path,
                                                           std::string_view query = {});

/// A request to the configuration API, which only Mimir and Cortex have.
[[nodiscard]] Result<EgressRequest> alertmanagerConfigRequest(const DataSourceSettings &source);

/// The error for a response that has an error status or an unexpected body.
[[nodiscard]] tl::unexpected<Error> alertmanagerFailure(const EgressResponse &response);

/// Fails unless @p response is a successful response of `api/v2/status`.
[[nodiscard]] Result<JsonDocument> readAlertmanagerStatus(const EgressResponse &response);

} // namespace mdash
