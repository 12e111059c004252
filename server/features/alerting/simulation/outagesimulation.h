#pragma once

#include "api/alerting/alertoutage.h"
#include "features/alerting/evaluation/alertshards.h"

namespace mdash {

/// Computes which node would own which rules if the nodes named in @p down were killed now, by running AlertShards::plan() for each
/// remaining node. Writes nothing. Fails with InvalidInput if a name is not a live node.
[[nodiscard]] Result<AlertOutage> simulateOutage(Database &database, EvaluationMode mode, const QStringList &down);

} // namespace mdash
