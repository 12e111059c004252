#pragma once

#include "features/datasources/queries/replicamonitor.h"

namespace mdash {

/// Lets @p backend serve data sources with replicas. Panels get the result of the first replica that works. Rules get those of all, see
/// QueryResult::ofOtherReplicas, and an error only if all fail.
[[nodiscard]] std::shared_ptr<DataSourceBackend> withReplicas(std::shared_ptr<DataSourceBackend> backend,
                                                              std::shared_ptr<ReplicaMonitor> monitor);
/// Position 0 is the data source's URL.
[[nodiscard]] UserText replicaFailure(std::size_t position, const UserText &error);

} // namespace mdash
