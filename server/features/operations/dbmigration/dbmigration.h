#pragma once

#include "features/move/moveorder.h"

namespace mdash {

/// Is told how far a move is, at each new step and about once a second; its failure ends the move.
using MoveProgress = std::function<Result<void>(const MoveReport &)>;

/// Carries out what beginMove() has recorded, on connections of its own, and blocks until the old database is left; docs/move.md says
/// how. After a failure the old one serves as before.
[[nodiscard]] Result<MoveReport> runMove(const MoveOrder &order, const StoredMove &begun, const MoveProgress &progress);

} // namespace mdash
