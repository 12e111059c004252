#pragma once

#include "features/datasources/queries/expressions/comparison.h"
#include "features/datasources/queries/expressions/mathvalue.h"

#include <map>

namespace mdash {

/// The conditions of a `classic_conditions` expression, as alert rules of the field's older kind have them.
struct ClassicConditions
{
    enum class Operator {
        And,
        Or,
        LogicOr, // ends the evaluation if the conditions before it hold; else like Or
    };
    struct Condition
    {
        std::string refId;
        std::string reducer;
        std::optional<Comparison> comparison; // none: the evaluator no_value
        Operator joinedBy = Operator::And; // to the conditions before it
    };
    std::vector<Condition> conditions;
};

[[nodiscard]] ClassicConditions readClassicConditions(const ExpressionField &model);
/// The same with the tolerance of stored rules. Fails with InvalidInput that names what is missing or unknown.
[[nodiscard]] Result<ClassicConditions> readClassicConditions(const JsonValue &model);

/// 1 if they hold, 0 if not, no value if there was no data; the series that made it so are in customJson.
[[nodiscard]] ValueSet evaluateClassic(const ClassicConditions &conditions, const std::map<std::string, ValueSet> &inputs);

/// A reducer of classic conditions (`avg`, `diff`, `percent_diff_abs`, …) over the values that are numbers.
[[nodiscard]] Maybe reduceClassic(const std::vector<Maybe> &values, std::string_view reducer);

} // namespace mdash
