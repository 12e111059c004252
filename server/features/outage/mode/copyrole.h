#pragma once

#include "features/outage/mode/outageround.h"

namespace mdash {

/// The part of decideRound() for a node on its working copy: whether it sends, and whom it serves. Pure. @p seen must have the poll and the
/// copy.
[[nodiscard]] OutageRound decideCopyRole(const NodeObservations &node, const IncidentObservations &seen, OutageRound round, bool maySend);

} // namespace mdash
