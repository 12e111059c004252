#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// The nodes and edges of the service graph, from the metrics that Tempo writes to the data source in `jsonData.serviceMap`.
[[nodiscard]] Result<QueryStep> askServiceGraph(const SourceQuery &asked);

} // namespace mdash
