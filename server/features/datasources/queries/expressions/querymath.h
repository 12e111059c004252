#pragma once

#include "features/datasources/queries/expressions/comparison.h"
#include "features/datasources/queries/expressions/mathparser.h"
#include "features/datasources/queries/expressions/mathvalue.h"

#include <map>

namespace mdash {

// Operations of server-side expressions on value sets: pure functions.

/// Evaluates @p expression; every variable of it is in @p variables. Fails with TooLarge if two sides have too many
/// combinations of labels, and over @p budget.
[[nodiscard]] Result<ValueSet> evaluateMath(const MathExpression &expression, const std::map<std::string, ValueSet> &variables,
                                            const MemoryBudget &budget = {});

/// 1 or 0 for every value that is not missing.
[[nodiscard]] ValueSet threshold(const ValueSet &set, const Comparison &comparison);

} // namespace mdash
