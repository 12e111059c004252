#pragma once

#include "api/chain.h"
#include "api/cluster.h"
#include "api/problems.h"
#include "models/keyedmodel.h"

namespace mdash::console {

class ClusterStatusFeed;

/// The label and icon of a node's state.
[[nodiscard]] Cell stateCell(const MemberReport &node, qint64 now);
[[nodiscard]] State stateOfHealth(const QString &health);
/// The number of nodes that are up, or why and for how long that is unknown.
[[nodiscard]] Cell nodesUpCell(const ClusterStatusFeed &statusFeed);
/// The database status: its latency, its failure, or unknown.
[[nodiscard]] Cell databaseCell(const ClusterStatusFeed &statusFeed);
/// The status of the load balancer, with its URL in the tip. The text is empty if no load balancer is known.
[[nodiscard]] Cell balancerCell(const ClusterStatusFeed &statusFeed);
[[nodiscard]] Cell chainPartCell(const ChainPart &part);
/// Returns a text such as `PostgreSQL 15.4`.
[[nodiscard]] QString databaseProductText(const QString &kind, const QString &version);

[[nodiscard]] std::vector<Column> nodeColumns();
/// One row per node. The name cell holds the node's series index in the charts.
[[nodiscard]] std::vector<Row> nodeRows(const ClusterReport &cluster);
/// Why draining nodes will not become safe to stop. Empty if nothing prevents that.
[[nodiscard]] QString drainProblemsOf(const ClusterReport &cluster);

[[nodiscard]] std::vector<Column> eventColumns();
[[nodiscard]] std::vector<Row> eventRows(const EventList &events);

[[nodiscard]] State stateOfLevel(ProblemLevel level);
[[nodiscard]] QStringList goneNodes(const ClusterReport &cluster);

} // namespace mdash::console
