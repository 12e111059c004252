#pragma once

#include "api/cluster.h"
#include "api/clustertasks.h"
#include "models/keyedmodel.h"

namespace mdash::console {

[[nodiscard]] std::vector<Column> taskColumns();
/// A rolling restart has a child row for each node. A row's value is its whole result.
[[nodiscard]] std::vector<Row> taskRows(const std::vector<ClusterTask> &tasks);

[[nodiscard]] std::vector<Column> periodicJobColumns();
[[nodiscard]] std::vector<Row> periodicJobRows(const std::vector<JobReport> &jobs);

} // namespace mdash::console
