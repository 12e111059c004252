#pragma once

#include "features/datasources/queries/replicamonitor.h"

namespace mdash {

/// The message id of a failed test of a data source that still has a working server.
inline constexpr QLatin1StringView partlyHealthyId("datasource.partlyHealthy");

/// Lets @p backend serve data sources with replicas. Panels get the result of the first replica that works. Rules get those of all, see
/// QueryResult::ofOtherReplicas, and an error only if all fail.
[[nodiscard]] std::shared_ptr<DataSourceBackend> withReplicas(std::shared_ptr<DataSourceBackend> backend,
                                                              std::shared_ptr<ReplicaMonitor> monitor);
/// Position 0 is the data source's URL.
[[nodiscard]] UserText replicaFailure(std::size_t position, const UserText &error);

/// The status 502, 503 or 504 if @p error is a proxy's response in the place of its server's. Otherwise 0.
[[nodiscard]] int proxyStatusOf(const Error &error);

} // namespace mdash
