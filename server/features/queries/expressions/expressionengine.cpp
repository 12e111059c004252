#include "features/queries/expressions/expressionengine.h"

#include "base/duration.h"
#include "base/utf8.h"
#include "features/queries/expressions/classicconditions.h"
#include "features/queries/expressions/querymath.h"
#include "features/queries/expressions/reduction.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

struct PreparedExpressions::Command
{
    std::set<std::string> needs;
    std::function<Result<ValueSet>(const std::map<std::string, ValueSet> &inputs, Millis shift)> run;
};

namespace {

using Command = PreparedExpressions::Command;

using Inputs = std::map<std::string, ValueSet>;

/// "A" and "$A" and "${A}".
std::string referencedName(std::string_view text)
{
    if (text.starts_with("${") && text.ends_with('}'))
        return std::string(text.substr(2, text.size() - 3));
    if (text.starts_with('$'))
        text.remove_prefix(1);
    return std::string(text);
}

Result<std::string> inputOf(const JsonValue &model)
{
    std::string name = referencedName(model["expression"].string());
    if (name.empty())
        return fail(ErrorCode::InvalidInput, u"no variable specified to reference"_s);
    return name;
}

Result<Command> readMath(const JsonValue &model)
{
    auto parsed = parseMath(model["expression"].string());
    if (!parsed)
        return tl::unexpected(parsed.error());
    auto expression = std::make_shared<MathExpression>(std::move(*parsed));
    return Command{expression->variables, [expression](const Inputs &inputs, Millis) { return evaluateMath(*expression, inputs); }};
}

Result<Command> readReduce(const JsonValue &model)
{
    const auto input = inputOf(model);
    if (!input)
        return tl::unexpected(input.error());
    ReduceOptions options{.reducer = std::string(model["reducer"].string()), .mode = ReduceMode::Strict, .replacement = 0};
    if (!isReductionFunction(options.reducer))
        return fail(ErrorCode::InvalidInput, u"reducer '%1': expected sum, mean, median, min, max, count or last"_s.arg(fromUtf8(options.reducer)));
    const std::string_view mode = model["settings"]["mode"].string();
    if (mode == "dropNN")
        options.mode = ReduceMode::DropNonNumbers;
    else if (mode == "replaceNN")
        options.mode = ReduceMode::ReplaceNonNumbers;
    else if (!mode.empty() && mode != "strict")
        return fail(ErrorCode::InvalidInput, u"settings.mode '%1': expected dropNN, replaceNN or nothing"_s.arg(fromUtf8(mode)));
    if (options.mode == ReduceMode::ReplaceNonNumbers && !model["settings"]["replaceWithValue"].isNumber())
        return fail(ErrorCode::InvalidInput, u"settings.replaceWithValue: expected a number"_s);
    options.replacement = model["settings"]["replaceWithValue"].number();
    return Command{{*input}, [name = *input, options](const Inputs &inputs, Millis) -> Result<ValueSet> {
                       return reduce(inputs.at(name), name, options);
                   }};
}

Result<Command> readResample(const JsonValue &model, const TimeRange &range)
{
    const auto input = inputOf(model);
    if (!input)
        return tl::unexpected(input.error());
    const auto window = parseDuration(model["window"].string());
    if (!window || window->count() <= 0)
        return fail(ErrorCode::InvalidInput, u"failed to parse duration '%1': expected one like 10s"_s.arg(fromUtf8(model["window"].string())));
    ResampleOptions options{*window, std::string(model["downsampler"].string()), std::string(model["upsampler"].string())};
    if (!isReductionFunction(options.downsampler) || options.downsampler == "count")
        return fail(ErrorCode::InvalidInput, u"downsampler '%1': expected sum, mean, median, min, max or last"_s.arg(fromUtf8(options.downsampler)));
    if (options.upsampler != "pad" && options.upsampler != "backfilling" && options.upsampler != "fillna")
        return fail(ErrorCode::InvalidInput, u"upsampler '%1': expected pad, backfilling or fillna"_s.arg(fromUtf8(options.upsampler)));
    return Command{{*input}, [name = *input, range, options](const Inputs &inputs, Millis shift) {
                       return resample(inputs.at(name), {range.from + shift, range.to + shift}, options);
                   }};
}

Result<Command> readThreshold(const JsonValue &model)
{
    const auto input = inputOf(model);
    if (!input)
        return tl::unexpected(input.error());
    const auto conditions = model["conditions"].elements();
    if (conditions.size() != 1)
        return fail(ErrorCode::InvalidInput, u"threshold expression requires exactly one condition"_s);
    const JsonValue evaluator = conditions.front()["evaluator"];
    const std::string kind(evaluator["type"].string());
    std::vector<double> limits;
    for (const JsonValue &limit : evaluator["params"].elements())
        limits.push_back(limit.number());
    const std::size_t needed = thresholdLimits(kind);
    if (needed == 0)
        return fail(ErrorCode::InvalidInput, u"evaluator '%1' is not valid"_s.arg(fromUtf8(kind)));
    if (limits.size() < needed)
        return fail(ErrorCode::InvalidInput, u"evaluator '%1' needs %2 numbers in params"_s.arg(fromUtf8(kind)).arg(needed));
    return Command{{*input}, [name = *input, kind, limits](const Inputs &inputs, Millis) -> Result<ValueSet> {
                       return threshold(inputs.at(name), kind, limits);
                   }};
}

Result<Command> readClassic(const JsonValue &model)
{
    auto conditions = readClassicConditions(model);
    if (!conditions)
        return tl::unexpected(conditions.error());
    Command command;
    for (const auto &condition : conditions->conditions)
        command.needs.insert(condition.refId);
    command.run = [conditions = *conditions](const Inputs &inputs, Millis) -> Result<ValueSet> {
        return evaluateClassic(conditions, inputs);
    };
    return command;
}

Result<Command> readCommand(const DataQuery &query)
{
    const auto document = JsonDocument::parse(query.model);
    if (!document)
        return tl::unexpected(document.error());
    const JsonValue model = document->root();
    const std::string_view type = model["type"].string();
    if (type.empty())
        return fail(ErrorCode::InvalidInput, u"invalid command type in expression '%1': no expression command type in query for refId %1"_s.arg(
                                                 fromUtf8(query.refId)));
    Result<Command> command = fail(ErrorCode::InvalidInput, u"'%1' is not a recognized expression type"_s.arg(fromUtf8(type)));
    if (type == "math")
        command = readMath(model);
    else if (type == "reduce")
        command = readReduce(model);
    else if (type == "resample")
        command = readResample(model, query.range);
    else if (type == "threshold")
        command = readThreshold(model);
    else if (type == "classic_conditions")
        command = readClassic(model);
    if (!command)
        return fail(command.error().code, u"failed to parse expression '%1': %2"_s.arg(fromUtf8(query.refId), command.error().detail));
    return command;
}

/// Runs the commands of one request, each after what it needs.
class Run
{
public:
    Run(const std::map<std::string, Result<Command>> &commands, const QueryResults &data, Millis shift)
        : m_commands(commands), m_data(data), m_shift(shift)
    {
    }

    PreparedExpressions::Values all()
    {
        for (const auto &[refId, command] : m_commands)
            evaluate(refId);
        return std::move(m_values);
    }

private:
    /// The value of @p refId, evaluated if it is an expression that was not yet.
    const Result<ValueSet> &valueOf(const std::string &refId)
    {
        if (!m_values.contains(refId) && m_commands.contains(refId))
            evaluate(refId);
        if (const auto known = m_values.find(refId); known != m_values.end())
            return known->second;
        const auto result = m_data.find(refId);
        if (result == m_data.end())
            return m_unknown = fail(ErrorCode::InvalidInput, u"unable to find dependent node '%1'"_s.arg(fromUtf8(refId)));
        return set(refId, result->second.error ? tl::unexpected(*result->second.error) : valuesOf(result->second.frames, refId));
    }

    void evaluate(const std::string &refId)
    {
        if (m_values.contains(refId))
            return; // done, or failed
        if (!m_running.insert(refId).second) {
            set(refId, fail(ErrorCode::InvalidInput,
                            u"expression '%1' cannot reference itself. Must be query or another expression"_s.arg(fromUtf8(refId))));
            return;
        }
        const Result<Command> &command = m_commands.at(refId);
        if (!command) {
            set(refId, tl::unexpected(command.error()));
            return;
        }
        Inputs inputs;
        for (const std::string &need : command->needs) {
            const Result<ValueSet> &value = valueOf(need);
            if (m_values.contains(refId))
                return; // part of a circle that was found below
            if (!value) {
                set(refId, tl::unexpected(dependencyError(refId, need, value.error())));
                return;
            }
            inputs.emplace(need, *value);
        }
        set(refId, command->run(inputs, m_shift));
    }

    Error dependencyError(const std::string &refId, const std::string &need, const Error &cause) const
    {
        const auto result = m_data.find(need);
        const bool hasFailed = m_commands.contains(need) || (result != m_data.end() && result->second.error);
        if (need == refId || !hasFailed)
            return cause;
        return {cause.code,
                u"[sse.dependencyError] did not execute expression [%1] due to a failure of the dependent expression or query [%2]"_s.arg(
                    fromUtf8(refId), fromUtf8(need)),
                u"sse.dependencyError"_s,
                {}};
    }

    const Result<ValueSet> &set(const std::string &refId, Result<ValueSet> value)
    {
        return m_values.insert_or_assign(refId, std::move(value)).first->second;
    }

    const std::map<std::string, Result<Command>> &m_commands;
    const QueryResults &m_data;
    const Millis m_shift;
    PreparedExpressions::Values m_values;
    Result<ValueSet> m_unknown;
    std::set<std::string> m_running;
};

} // namespace

bool isExpression(const DataQuery &query)
{
    return query.datasourceUid == "__expr__" || query.datasourceUid == "-100";
}

PreparedExpressions::PreparedExpressions(const std::vector<DataQuery> &expressions)
{
    for (const DataQuery &query : expressions)
        m_commands.emplace(query.refId, readCommand(query));
}

PreparedExpressions::~PreparedExpressions() = default;

PreparedExpressions::Values PreparedExpressions::evaluate(const QueryResults &data, Millis shift) const
{
    return Run(m_commands, data, shift).all();
}

QueryResults evaluateExpressions(const std::vector<DataQuery> &expressions, QueryResults data, const std::vector<std::string> &hiddenRefIds)
{
    const auto values = PreparedExpressions(expressions).evaluate(data);
    for (const DataQuery &query : expressions) {
        const Result<ValueSet> &value = values.at(query.refId);
        if (value)
            data[query.refId].frames = framesOf(*value, query.refId);
        else
            data[query.refId].error = value.error();
    }
    for (const std::string &refId : hiddenRefIds)
        data.erase(refId);
    return data;
}

} // namespace mdash
