#pragma once

#include "api/nodereports.h"
#include "features/operations/nodes/nodesservice.h"

namespace mdash {

/// Bodies of /api/cluster…. @p selfId is the node that answers.
[[nodiscard]] ClusterReport clusterReportOf(const ClusterOverview &overview, const QString &selfId);
[[nodiscard]] NodeSettingsReport settingsReportOf(const NodeConfig &config);
[[nodiscard]] EventList eventListOf(const std::vector<ClusterEventRow> &events);

} // namespace mdash
