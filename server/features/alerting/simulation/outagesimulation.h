#pragma once

#include "api/alertoutage.h"
#include "features/alerting/evaluation/alertshards.h"

namespace mdash {

/// Who would hold which rules if the nodes called @p down were killed now: each other node is asked for its AlertShards::plan(). Writes
/// nothing. Fails with InvalidInput if one of them is no live node.
[[nodiscard]] Result<AlertOutage> simulateOutage(Database &database, EvaluationMode mode, const QStringList &down);

} // namespace mdash
