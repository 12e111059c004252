#pragma once

#include "features/datasources/queries/expressions/expressionfield.h"

namespace mdash {

/// The `evaluator` of a threshold or of a classic condition.
struct Comparison
{
    enum class Kind { Above, Below, Equal, NotEqual, AtLeast, AtMost, Within, Outside, WithinIncluded, OutsideIncluded };

    Kind kind = Kind::Above;
    double first = 0, second = 0; // only ranges have a second limit

    /// NaN satisfies NotEqual and nothing else.
    [[nodiscard]] bool matches(double value) const;
    [[nodiscard]] bool isRange() const { return kind >= Kind::Within; }
};

/// Reads `{"type": "gt", "params": [90]}`. Unused parameters are not validated, because editors leave old ones behind.
[[nodiscard]] Comparison readComparison(const ExpressionField &evaluator);

} // namespace mdash
