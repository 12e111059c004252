#include "features/datasources/queries/expressions/expressioncommand.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/expressions/classicconditions.h"
#include "features/datasources/queries/expressions/reduction.h"
#include "features/datasources/queries/resultmemory.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using CommandContext = ExpressionCommand::Context;

/// "A", "$A" and "${A}" all refer to A.
std::string inputOf(const ExpressionField &model)
{
    const std::string text = model["expression"].text(userText("expected.queryOrExpressionName", u"the name of a query or expression"_s));
    if (text.starts_with("${") && text.ends_with('}'))
        return text.substr(2, text.size() - 3);
    return text.substr(text.starts_with('$') ? 1 : 0);
}

/// The size of the values without their points.
std::size_t sizeOfLabelled(const ValueSet &set)
{
    std::size_t bytes = 0;
    for (const MathValue &value : set.values)
        bytes += sizeof(MathValue) + sizeOf(labelsOf(value));
    return bytes;
}

/// Calls @p compute if the budget has room for a result of up to @p bytes.
template<class Compute>
Result<ValueSet> computedWithin(const MemoryBudget &budget, std::size_t bytes, Compute compute)
{
    const MemoryCharge memory(budget);
    TRY(memory.add(bytes));
    ValueSet set = compute();
    set.memory = memory;
    return set;
}

ExpressionCommand readMath(const ExpressionField &model)
{
    auto parsed = parseMath(model["expression"].text(userText("expected.formula", u"a formula such as $A > 1"_s)));
    if (!parsed) {
        model["expression"].record(parsed.error().detail);
        return {};
    }
    const auto expression = std::make_shared<const MathExpression>(*std::move(parsed));
    return {expression->variables,
            [expression](const CommandContext &context) { return evaluateMath(*expression, context.inputs, context.budget); }};
}

ReduceOptions readReduceOptions(const ExpressionField &model)
{
    const ExpressionField::Choices reducers{"sum", "mean", "median", "min", "max", "count", "last"};
    ReduceOptions options{.reducer = lowered(model["reducer"].json().string())};
    if (std::ranges::find(reducers, options.reducer) == reducers.end())
        options.reducer = model["reducer"].oneOf(reducers);
    const ExpressionField mode = model["settings"]["mode"];
    if (mode.json().isNull() || mode.json().string("?").empty())
        return options;
    const std::string name = mode.oneOf({"strict", "dropNN", "replaceNN"});
    if (name == "dropNN")
        options.mode = ReduceMode::DropNonNumbers;
    if (name == "replaceNN") {
        options.mode = ReduceMode::ReplaceNonNumbers;
        options.replacement = model["settings"]["replaceWithValue"].number();
    }
    return options;
}

ExpressionCommand readReduce(const ExpressionField &model)
{
    const std::string name = inputOf(model);
    return {{name}, [name, options = readReduceOptions(model)](const CommandContext &context) {
                const ValueSet &input = context.inputs.at(name);
                return computedWithin(context.budget, sizeOfLabelled(input), [&] { return reduce(input, name, options); });
            }};
}

ExpressionCommand readResample(const ExpressionField &model)
{
    const std::string name = inputOf(model);
    const Millis window = parseDuration(model["window"].json().string()).value_or(Millis(0));
    if (window.count() <= 0)
        model["window"].reject(userText("expected.duration10s", u"a duration such as 10s"_s));
    const ResampleOptions options{window, model["downsampler"].oneOf({"sum", "mean", "median", "min", "max", "last"}),
                                  model["upsampler"].oneOf({"pad", "backfilling", "fillna"})};
    return {{name}, [name, options](const CommandContext &context) {
                return resample(context.inputs.at(name), context.range, options, context.budget);
            }};
}

ExpressionCommand readThreshold(const ExpressionField &model)
{
    const std::string name = inputOf(model);
    const auto conditions = model["conditions"].elements();
    if (conditions.size() != 1) {
        model["conditions"].record(
            userText("expressions.invalidConditionCount", u"expected exactly one condition, got %1"_s, conditions.size()));
        return {};
    }
    const Comparison comparison = readComparison(conditions.front()["evaluator"]);
    // A recovery threshold is used only in the condition of an alert rule, where it is evaluated as a separate threshold.
    if (const ExpressionField recovery = conditions.front()["unloadEvaluator"]; !recovery.json().isNull())
        std::ignore = readComparison(recovery);
    return {{name}, [name, comparison](const CommandContext &context) {
                const ValueSet &input = context.inputs.at(name);
                return computedWithin(context.budget, sizeOf(input), [&] { return threshold(input, comparison); });
            }};
}

ExpressionCommand readClassic(const ExpressionField &model)
{
    ExpressionCommand command;
    const auto all = std::make_shared<const ClassicConditions>(readClassicConditions(model));
    for (const auto &condition : all->conditions)
        command.needs.insert(condition.refId);
    command.run = [all](const CommandContext &context) {
        std::map<std::string_view, std::size_t> sizes;
        for (const auto &[refId, input] : context.inputs)
            sizes[refId] = sizeOfLabelled(input);
        std::size_t matches = 0;
        for (const auto &condition : all->conditions)
            matches += sizes[condition.refId];
        return computedWithin(context.budget, matches, [&] { return evaluateClassic(*all, context.inputs); });
    };
    return command;
}

ExpressionCommand readByType(const ExpressionField &model)
{
    const std::string_view type = model["type"].json().string();
    if (type == "math")
        return readMath(model);
    if (type == "reduce")
        return readReduce(model);
    if (type == "resample")
        return readResample(model);
    if (type == "threshold")
        return readThreshold(model);
    if (type == "classic_conditions")
        return readClassic(model);
    const UserText expected = userText("expressions.expectedType", u"expected math, reduce, resample, threshold or classic_conditions"_s);
    model["type"].record(type == "sql"  ? userText("expressions.sqlUnsupported", u"SQL expressions are not supported"_s)
                         : type.empty() ? userText("expressions.typeMissing", u"no expression command type in query: %1"_s, expected)
                                        : userText("expressions.unknownType", u"'%1' is not a recognized expression type: %2"_s,
                                                   fromUtf8(type).left(60), expected));
    return {};
}

} // namespace

ExpressionCommand readExpressionCommand(std::string_view model)
{
    const auto document = JsonDocument::parse(model);
    if (!document)
        return {.problem = document.error().detail};
    UserText problem;
    ExpressionCommand command = readByType(ExpressionField(document->root(), problem));
    command.problem = std::move(problem);
    return command;
}

} // namespace mdash
