#pragma once

#include "api/cluster.h"
#include "api/clustertasks.h"
#include "models/keyedmodel.h"
#include "widgets/lanechart.h"

namespace mdash::console {

[[nodiscard]] std::vector<Column> taskColumns();
/// A rolling restart has a child row for each node. A row's value is its whole result.
[[nodiscard]] std::vector<Row> taskRows(const std::vector<ClusterTask> &tasks);

[[nodiscard]] std::vector<Column> periodicJobColumns();
[[nodiscard]] std::vector<Row> periodicJobRows(const std::vector<JobReport> &jobs);

/// One lane per node of a restart. Its bands are the steps, one unit long each. Empty for another task.
[[nodiscard]] std::vector<LaneChart::Lane> restartLanes(const ClusterTask &task);

} // namespace mdash::console
