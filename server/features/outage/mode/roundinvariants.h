#pragma once

#include "features/outage/mode/outageround.h"

namespace mdash {

/// Begins the log line for a broken invariant, which fails the simulator and each test with a real node.
inline constexpr QLatin1StringView brokenInvariantMark("outage mode has broken an invariant:");

/// What must hold after each decision, but does not in @p round.
[[nodiscard]] QStringList brokenInvariants(const NodeObservations &node, const OutageRound &round);

} // namespace mdash
