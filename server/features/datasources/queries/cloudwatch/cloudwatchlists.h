#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// The options of a variable: regions, statistics, or what ListMetrics finds.
[[nodiscard]] Result<QueryStep> cloudWatchVariable(const SourceQuery &asked);
/// The history of the alarms that an annotation query selects.
[[nodiscard]] Result<QueryStep> cloudWatchAlarmHistory(const SourceQuery &asked);

} // namespace mdash
