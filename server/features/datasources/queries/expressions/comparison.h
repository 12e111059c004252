#pragma once

#include "features/queries/expressions/expressionfield.h"

namespace mdash {

/// The `evaluator` of a threshold or of a classic condition.
struct Comparison
{
    enum class Kind { Above, Below, Equal, NotEqual, AtLeast, AtMost, Within, Outside, WithinIncluded, OutsideIncluded };

    Kind kind = Kind::Above;
    double first = 0, second = 0; // only ranges have a second limit

    /// NaN satisfies NotEqual and nothing else.
    [[nodiscard]] bool holds(double value) const;
    [[nodiscard]] bool isRange() const { return kind >= Kind::Within; }
};

/// Reads `{"type": "gt", "params": [90]}`. Parameters that the type does not use may be anything, as editors leave them behind.
[[nodiscard]] Comparison readComparison(const ExpressionField &evaluator);

} // namespace mdash
