#pragma once

#include "features/outage/mode/outageround.h"

namespace mdash {

/// What the node tells its peers after the decision in @p round. For a node on its copy, decideCopyRole() has set the candidacy.
[[nodiscard]] PeerStatus ownStatus(const NodeObservations &node, const IncidentObservations &seen, const OutageRound &round);

} // namespace mdash
