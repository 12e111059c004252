#pragma once

#include "api/cluster.h"

#include <QPointF>
#include <map>

namespace mdash::console {

/// Points of one metric by node; series of a node that differ in other labels are added.
using NodePoints = std::map<QString, std::vector<QPointF>>;
[[nodiscard]] NodePoints pointsOf(const MetricReport &answer, std::string_view metric);

/// Growth a second of counters; one that fell began anew with its node.
[[nodiscard]] NodePoints growthOf(const NodePoints &counters);
/// The sum over all nodes at each time at which one of them has a point. A node counts with its last value for less than @p validMs.
[[nodiscard]] std::vector<QPointF> totalOf(const NodePoints &nodes, double validMs);
/// Each of @p parts over what @p wholes has at its node and time; 0 where that is nothing.
[[nodiscard]] NodePoints sharesOf(const NodePoints &parts, NodePoints wholes);

} // namespace mdash::console
