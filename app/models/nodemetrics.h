#pragma once

#include "api/cluster.h"

#include <QPointF>
#include <map>

namespace mdash::console {

/// The points of one metric, by node. A node's series that differ in other labels are summed.
using NodePoints = std::map<QString, std::vector<QPointF>>;
[[nodiscard]] NodePoints pointsOf(const MetricReport &response, std::string_view metric);

/// The per-second rate of counters. A decrease is treated as a counter reset after a node restart.
[[nodiscard]] NodePoints growthOf(const NodePoints &counters);
/// The sum over all nodes at each timestamp of any node. A node's last value is used while it is less than @p validMs old.
[[nodiscard]] std::vector<QPointF> totalOf(const NodePoints &nodes, double validMs);
/// Divides each point of @p parts by the point of @p wholes for the same node and time. The result is 0 if that is missing or zero.
[[nodiscard]] NodePoints sharesOf(const NodePoints &parts, NodePoints wholes);

} // namespace mdash::console
