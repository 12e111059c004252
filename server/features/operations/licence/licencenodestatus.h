#pragma once

#include "base/json.h"
#include "features/operations/licence/licenceservice.h"
#include "platform/cluster/clusterstate.h"

namespace mdash {

/// Adds the field "licence" to a node's heartbeat.
void writeLicenceNodeStatus(JsonWriter &heartbeat, const LicenceStatus &status, const QString &rootUrl);

/// The licence that each live node of @p cluster reports, compared with @p own, the current status on the node @p ownId.
[[nodiscard]] std::vector<LicenceNodeStatus> licenceNodeStatuses(const ClusterState &cluster, const QString &ownId,
                                                                 const LicenceStatus &own, const QString &rootUrl);

} // namespace mdash
