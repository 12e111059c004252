#include "features/datasources/queries/expressions/querymath.h"

#include "base/commontexts.h"
#include "base/computation.h"
#include "features/datasources/queries/expressions/labeljoin.h"
#include "frames/fieldnames.h"

#include <cmath>
#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr double infinity = std::numeric_limits<double>::infinity();

Maybe calculate(std::string_view operation, const Maybe &left, const Maybe &right)
{
    if (!left || !right)
        return std::nullopt;
    const double a = *left, b = *right;
    if (operation == "||" && a != 0)
        return 1;
    if (operation == "&&" && a == 0)
        return 0;
    if (std::isnan(a) || std::isnan(b))
        return notANumber;
    const auto truth = [](bool value) { return value ? 1.0 : 0.0; };
    switch (operation[0]) {
    case '+': return a + b;
    case '-': return a - b;
    case '*': return operation == "**" ? std::pow(a, b) : a * b;
    case '/': return a / b;
    case '%': return std::fmod(a, b);
    case '=': return truth(a == b);
    case '!': return truth(a != b);
    case '<': return truth(operation == "<=" ? a <= b : a < b);
    case '>': return truth(operation == ">=" ? a >= b : a > b);
    case '|': return truth(b != 0);
    case '&': return truth(b != 0);
    default: return std::nullopt;
    }
}

Maybe applyFunction(std::string_view name, const Maybe &value)
{
    if (name == "is_null")
        return value ? 0 : 1;
    if (name == "is_number")
        return value && std::isfinite(*value) ? 1 : 0;
    if (!value && name != "-" && name != "!")
        return notANumber;
    if (name == "is_nan")
        return value && std::isnan(*value) ? 1 : 0;
    if (name == "is_inf")
        return value && std::isinf(*value) ? 1 : 0;
    if (!value)
        return std::nullopt;
    if (name == "-")
        return -*value;
    if (name == "!")
        return std::isnan(*value) ? notANumber : (*value == 0 ? 1.0 : 0.0);
    if (name == "abs")
        return std::abs(*value);
    if (name == "log")
        return std::log(*value);
    if (name == "round")
        return std::round(*value);
    if (name == "ceil")
        return std::ceil(*value);
    return std::floor(*value);
}

template<class Change>
MathValue mapped(MathValue value, Change change)
{
    if (auto *series = std::get_if<Series>(&value)) {
        for (Maybe &point : series->values)
            point = change(point);
    } else if (auto *number = std::get_if<Number>(&value)) {
        number->value = change(number->value);
    } else if (auto *scalar = std::get_if<Scalar>(&value)) {
        scalar->value = change(scalar->value);
    }
    return value;
}

Maybe singleValue(const MathValue &value)
{
    if (const auto *number = std::get_if<Number>(&value))
        return number->value;
    if (const auto *scalar = std::get_if<Scalar>(&value))
        return scalar->value;
    return std::nullopt;
}

/// Points whose times are in both.
Series joined(std::string_view operation, const Series &a, const Series &b)
{
    Series result;
    if (a.times == b.times) { // the usual case: both from one grid
        result.times = a.times;
        result.values.reserve(a.values.size());
        for (std::size_t row = 0; row < a.values.size(); ++row)
            result.values.push_back(calculate(operation, a.values[row], b.values[row]));
        return result;
    }
    std::map<std::int64_t, std::size_t> rowOfB;
    for (std::size_t row = 0; row < b.times.size(); ++row)
        rowOfB.emplace(b.times[row], row);
    for (std::size_t row = 0; row < a.times.size(); ++row) {
        const auto found = rowOfB.find(a.times[row]);
        if (found == rowOfB.end())
            continue;
        result.times.push_back(a.times[row]);
        result.values.push_back(calculate(operation, a.values[row], b.values[found->second]));
    }
    return result;
}

MathValue combine(std::string_view operation, const MathValue &a, const MathValue &b, const Labels &labels)
{
    const auto *seriesA = std::get_if<Series>(&a);
    const auto *seriesB = std::get_if<Series>(&b);
    if (std::holds_alternative<NoData>(a) || std::holds_alternative<NoData>(b))
        return NoData{};
    if (seriesA && seriesB) {
        Series result = joined(operation, *seriesA, *seriesB);
        result.labels = labels;
        return result;
    }
    if (seriesA || seriesB) {
        Series result = seriesA ? *seriesA : *seriesB;
        const Maybe other = singleValue(seriesA ? b : a);
        for (Maybe &value : result.values)
            value = seriesA ? calculate(operation, value, other) : calculate(operation, other, value);
        result.labels = labels;
        return result;
    }
    const Maybe value = calculate(operation, singleValue(a), singleValue(b));
    if (std::holds_alternative<Scalar>(a) && std::holds_alternative<Scalar>(b))
        return Scalar{value};
    return Number{labels, value};
}

bool isOnlyNoData(const ValueSet &set)
{
    return set.values.size() == 1 && std::holds_alternative<NoData>(set.values.front());
}

/// The values for which the other operand had no partner.
struct DroppedSeries
{
    void add(const JoinedPairs &pairs, const std::vector<MathValue> &left, const std::vector<MathValue> &right)
    {
        constexpr std::size_t maxExamples = 5;
        constexpr qsizetype maxLength = 200;
        std::vector<bool> isPaired(left.size() + right.size());
        for (const auto &[a, b] : pairs)
            isPaired[a] = isPaired[left.size() + b] = true;
        for (std::size_t i = 0; i < isPaired.size(); ++i) {
            if (isPaired[i] || count++ > maxExamples)
                continue;
            const Labels &labels = labelsOf(i < left.size() ? left[i] : right[i - left.size()]);
            examples.append(count > maxExamples ? u"…"_s : QString::fromStdString(labelsText(labels)).left(maxLength));
        }
    }

    std::size_t count = 0;
    QStringList examples;
};

class Evaluator
{
public:
    Evaluator(const std::map<std::string, ValueSet> &variables, const MemoryBudget &budget) : m_variables(variables), m_budget(budget) {}

    Result<ValueSet> run(const MathNode &node)
    {
        switch (node.kind) {
        case MathNode::Kind::Constant: return ValueSet{{Scalar{node.number}}};
        case MathNode::Kind::Variable: return copyOf(m_variables.at(node.name));
        case MathNode::Kind::Binary: return binary(node);
        case MathNode::Kind::Function:
            if (node.arguments.empty())
                return ValueSet{{Scalar{constantOf(node.name)}}};
            break;
        case MathNode::Kind::Unary: break;
        }
        auto set = run(*node.arguments.front());
        if (set) {
            for (MathValue &value : set->values)
                value = mapped(std::move(value), [&](const Maybe &point) { return applyFunction(node.name, point); });
        }
        return set;
    }

    [[nodiscard]] const DroppedSeries &dropped() const { return m_dropped; }

private:
    static Maybe constantOf(std::string_view name)
    {
        if (name == "nan")
            return notANumber;
        if (name == "null")
            return std::nullopt;
        return name == "inf" ? infinity : -infinity;
    }

    [[nodiscard]] Result<ValueSet> copyOf(const ValueSet &set) const
    {
        const MemoryCharge memory(m_budget);
        return memory.add(sizeOf(set)).map([&] { return ValueSet{.values = set.values, .memory = memory}; });
    }

    /// A variable is not copied; any other operand is evaluated into @p storage.
    Result<const ValueSet *> operand(const MathNode &node, ValueSet &storage)
    {
        if (node.kind == MathNode::Kind::Variable)
            return &m_variables.at(node.name);
        return run(node).map([&storage](ValueSet set) -> const ValueSet * { return &(storage = std::move(set)); });
    }

    Result<ValueSet> binary(const MathNode &node)
    {
        ValueSet leftStorage, rightStorage;
        const auto left = operand(*node.arguments[0], leftStorage);
        const auto right = left ? operand(*node.arguments[1], rightStorage) : left;
        if (!right)
            return tl::unexpected(right.error());
        if (isOnlyNoData(**left) || isOnlyNoData(**right))
            return ValueSet{{NoData{}}};
        return combineAll(node.name, (*left)->values, (*right)->values);
    }

    Result<ValueSet> combineAll(std::string_view operation, const std::vector<MathValue> &left, const std::vector<MathValue> &right)
    {
        static const Labels none;
        auto pairs = joinByLabels(left, right);
        if (!pairs)
            return tl::unexpected(pairs.error());
        const bool areSingles = pairs->empty() && left.size() == 1 && right.size() == 1; // combined without their labels
        if (areSingles)
            pairs->emplace_back(0, 0);
        m_dropped.add(*pairs, left, right);
        ValueSet result{.memory = MemoryCharge(m_budget)};
        for (const auto &[a, b] : *pairs) {
            checkpoint();
            const Labels &ofLeft = labelsOf(left[a]), &ofRight = labelsOf(right[b]);
            const Labels &labels = areSingles ? none : ofLeft.size() >= ofRight.size() ? ofLeft : ofRight;
            if (const auto room = result.memory.add(sizeOf(result.values.emplace_back(combine(operation, left[a], right[b], labels))));
                !room)
                return tl::unexpected(room.error());
        }
        return result;
    }

    const std::map<std::string, ValueSet> &m_variables;
    const MemoryBudget &m_budget;
    DroppedSeries m_dropped;
};

} // namespace

Result<ValueSet> evaluateMath(const MathExpression &expression, const std::map<std::string, ValueSet> &variables,
                              const MemoryBudget &budget)
{
    Evaluator evaluator(variables, budget);
    auto set = evaluator.run(*expression.root);
    if (const DroppedSeries &dropped = evaluator.dropped(); set && dropped.count > 0) {
        const UserText text =
            userText("expressions.seriesDropped", u"%1 series were dropped, because their labels match no series of the other operand"_s,
                     dropped.count);
        set->notices.push_back({"warning", withLabel(text, dropped.examples.join(u", "_s))});
    }
    return set;
}

ValueSet threshold(const ValueSet &set, const Comparison &comparison)
{
    ValueSet result;
    for (const MathValue &value : set.values)
        result.values.push_back(
            mapped(value, [&](const Maybe &point) { return point ? Maybe(comparison.matches(*point) ? 1 : 0) : point; }));
    return result;
}

} // namespace mdash
