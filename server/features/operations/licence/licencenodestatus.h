#pragma once

#include "base/json.h"
#include "features/licence/licenceservice.h"
#include "platform/cluster/clusterstate.h"

namespace mdash {

/// Adds the member "licence" to a node's heartbeat.
void writeLicenceBelief(JsonWriter &heartbeat, const LicenceStatus &status, const QString &rootUrl);

/// What the live nodes of @p cluster have told of the licence, held against @p own, which is what the node @p ownId knows now.
[[nodiscard]] std::vector<LicenceBelief> licenceBeliefs(const ClusterState &cluster, const QString &ownId, const LicenceStatus &own,
                                                        const QString &rootUrl);

} // namespace mdash
