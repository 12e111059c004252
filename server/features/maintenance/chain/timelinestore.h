#pragma once

#include "api/chain.h"
#include "platform/storage/database.h"

namespace mdash {

/// Replays the cluster's events, and counts the notifications of all organisations that were late.
[[nodiscard]] Result<ClusterTimeline> readClusterTimeline(Database &database, const QString &selfId);

} // namespace mdash
