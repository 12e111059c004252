#include "features/datasources/queries/expressions/comparison.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

bool Comparison::matches(double value) const
{
    switch (kind) {
    case Kind::Above: return value > first;
    case Kind::Below: return value < first;
    case Kind::Equal: return value == first;
    case Kind::NotEqual: return value != first;
    case Kind::AtLeast: return value >= first;
    case Kind::AtMost: return value <= first;
    case Kind::Within: return value > first && value < second;
    case Kind::Outside: return value < first || value > second;
    case Kind::WithinIncluded: return value >= first && value <= second;
    case Kind::OutsideIncluded: return value <= first || value >= second;
    }
    return false;
}

Comparison readComparison(const ExpressionField &evaluator)
{
    // In the order of Comparison::Kind.
    const ExpressionField::Choices names{
        "gt", "lt", "eq", "ne", "gte", "lte", "within_range", "outside_range", "within_range_included", "outside_range_included"};
    const std::string name = evaluator["type"].oneOf(names);
    if (name.empty())
        return {};
    Comparison comparison{static_cast<Comparison::Kind>(std::ranges::find(names, name) - names.begin())};
    const auto limits = evaluator["params"].elements();
    if (const std::size_t needed = comparison.isRange() ? 2 : 1; limits.size() < needed) {
        evaluator["params"].record(needed == 2 ? userText("expressions.needsTwoNumbers", u"%1 needs two numbers"_s, name)
                                               : userText("expressions.needsNumber", u"%1 needs a number"_s, name));
        return {};
    }
    comparison.first = limits[0].number();
    if (comparison.isRange())
        comparison.second = limits[1].number();
    return comparison;
}

} // namespace mdash
