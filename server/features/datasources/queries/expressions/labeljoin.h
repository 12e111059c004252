#pragma once

#include "features/datasources/queries/expressions/mathvalue.h"

namespace mdash {

using JoinedPairs = std::vector<std::pair<std::size_t, std::size_t>>; // positions in the left and the right operand

/// The pairs that a binary operator combines, in ascending order. Two values pair if the labels of one include all labels of the other.
/// Fails with TooLarge above 1,000,000 pairs.
[[nodiscard]] Result<JoinedPairs> joinByLabels(const std::vector<MathValue> &left, const std::vector<MathValue> &right);

} // namespace mdash
