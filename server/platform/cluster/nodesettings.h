#pragma once

#include "platform/cluster/mustmatch.h"
#include "platform/cluster/nodesstore.h"

namespace mdash {

/// One fingerprint of all compared settings among those @p published. Heartbeats carry it as "settings" in their detail.
[[nodiscard]] QString settingsFingerprint(const QString &published, const Fingerprints &fingerprints);

/// Fills in `state.settings`, unless the heartbeats show that all live nodes agree.
[[nodiscard]] Result<ClusterState> withSettingsToCompare(ClusterState state, NodesStore &store);

} // namespace mdash
