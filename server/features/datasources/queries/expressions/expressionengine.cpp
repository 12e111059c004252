#include "features/datasources/queries/expressions/expressionengine.h"

#include "base/utf8.h"
#include "features/datasources/queries/expressions/expressioncommand.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/resultmemory.h"
#include "panels/views/viewbuilders.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

struct PreparedExpressions::Step
{
    std::string refId;
    Result<ExpressionCommand> command;
    TimeRange range;
};

namespace {

using ExpressionStep = PreparedExpressions::Step;

/// Runs the commands of one request, each after what it needs.
class Run
{
public:
    Run(const std::vector<ExpressionStep> &steps, const QueryResults &data, const MemoryBudget &budget, Millis shift)
        : m_data(data), m_budget(budget), m_shift(shift)
    {
        for (const ExpressionStep &step : steps)
            m_commands.emplace(step.refId, &step);
    }

    PreparedExpressions::Values all()
    {
        for (const auto &[refId, step] : m_commands)
            evaluate(step->refId);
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
            return m_unknown = fail(ErrorCode::InvalidInput,
                                    userText("expressions.dependencyNotFound", u"unable to find dependent node '%1'"_s, refId));
        return set(refId, result->second.error ? tl::unexpected(*result->second.error) : valuesOf(result->second.frames, refId, m_budget));
    }

    void evaluate(const std::string &refId)
    {
        if (m_values.contains(refId))
            return; // done, or failed
        if (!m_running.insert(refId).second) {
            set(refId, fail(ErrorCode::InvalidInput,
                            userText("expressions.selfReference",
                                     u"expression '%1' cannot reference itself. Must be query or another expression"_s, refId)));
            return;
        }
        const ExpressionStep &step = *m_commands.at(refId);
        const Result<ExpressionCommand> &command = step.command;
        if (!command) {
            set(refId, tl::unexpected(command.error()));
            return;
        }
        for (const std::string &need : command->needs) {
            const Result<ValueSet> &value = valueOf(need);
            if (m_values.contains(refId))
                return; // part of a circle that was found below
            if (!value) {
                set(refId, tl::unexpected(dependencyError(refId, need, value.error())));
                return;
            }
        }
        set(refId, runWithInputs(step));
    }

    /// Lends the command its inputs, which are too large to copy.
    Result<ValueSet> runWithInputs(const ExpressionStep &step)
    {
        std::map<std::string, ValueSet> inputs;
        for (const std::string &need : step.command->needs)
            inputs.emplace(need, *std::move(m_values.at(need)));
        auto result = step.command->run({inputs, {step.range.from + m_shift, step.range.to + m_shift}, m_budget});
        for (auto &[need, input] : inputs)
            m_values.at(need) = std::move(input);
        return result;
    }

    Error dependencyError(const std::string &refId, const std::string &need, const Error &cause) const
    {
        const auto result = m_data.find(need);
        const bool hasFailed = m_commands.contains(need) || (result != m_data.end() && result->second.error);
        if (need == refId || !hasFailed || isOverBudget(cause))
            return cause;
        return {
            cause.code,
            userText("expressions.dependencyFailed",
                     u"[sse.dependencyError] did not execute expression [%1] due to a failure of the dependent expression or query [%2]"_s,
                     refId, need),
            u"sse.dependencyError"_s,
            {}};
    }

    const Result<ValueSet> &set(const std::string &refId, Result<ValueSet> value)
    {
        return m_values.insert_or_assign(refId, std::move(value)).first->second;
    }

    std::map<std::string_view, const ExpressionStep *> m_commands; // by refId
    const QueryResults &m_data;
    const MemoryBudget &m_budget;
    const Millis m_shift;
    PreparedExpressions::Values m_values;
    Result<ValueSet> m_unknown;
    std::set<std::string> m_running;
};

QueryResult resultOfExpression(const Result<ValueSet> &value, const std::string &refId, const MemoryBudget &budget)
{
    constexpr std::size_t bytesOfFrame = 1'000;
    QueryResult result{.memory = MemoryCharge(budget)};
    const auto room =
        value.and_then([&](const ValueSet &set) { return result.memory.add(sizeOf(set) + set.values.size() * bytesOfFrame); });
    if (!room) {
        result.error = room.error();
        return result;
    }
    result.frames = framesOf(*value, refId);
    chargeResult(result, result.memory);
    return result;
}

} // namespace

bool isExpression(const DataQuery &query)
{
    return query.datasourceUid == "__expr__" || query.datasourceUid == "-100";
}

UserText problemWithExpression(std::string_view model)
{
    return readExpressionCommand(model).problem;
}

PreparedExpressions::PreparedExpressions(const std::vector<DataQuery> &expressions)
{
    for (const DataQuery &query : expressions) {
        Result<ExpressionCommand> command = readExpressionCommand(query.model);
        if (const UserText problem = command->problem; !problem.isEmpty())
            command = fail(ErrorCode::InvalidInput,
                           userText("expressions.parseFailed", u"failed to parse expression '%1': %2"_s, query.refId, problem));
        m_steps.push_back({query.refId, std::move(command), query.range});
    }
}

PreparedExpressions::~PreparedExpressions() = default;

PreparedExpressions::Values PreparedExpressions::evaluate(const QueryResults &data, const MemoryBudget &budget, Millis shift) const
{
    return Run(m_steps, data, budget, shift).all();
}

QueryResults evaluateExpressions(const std::vector<DataQuery> &expressions, QueryResults data, const std::vector<std::string> &hiddenRefIds)
{
    const MemoryBudget budget = budgetAfter(data, MemoryBudget::Owner::Request);
    auto values = PreparedExpressions(expressions).evaluate(data, budget);
    std::vector<Notice> ofHidden; // such as that an input was cut
    for (const std::string &refId : hiddenRefIds) {
        if (const auto hidden = data.extract(refId))
            addFrameNotices(hidden.mapped().frames, ofHidden);
    }
    for (const DataQuery &query : expressions) {
        const auto value = values.extract(query.refId);
        if (!value || std::ranges::count(hiddenRefIds, query.refId) > 0)
            continue;
        QueryResult &result = data[query.refId] = resultOfExpression(value.mapped(), query.refId, budget);
        addNotices(result, ofHidden);
    }
    return data;
}

} // namespace mdash
