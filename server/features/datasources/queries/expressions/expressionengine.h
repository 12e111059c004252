#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "features/datasources/queries/expressions/mathvalue.h"

namespace mdash {

/// "__expr__", or "-100" as old clients write it.
[[nodiscard]] bool isExpression(const DataQuery &query);

/// Why @p model is not a valid expression, with the path of the field: `conditions[0].evaluator.params[0]: expected a number, got true`.
/// Empty if it is valid.
[[nodiscard]] UserText problemWithExpression(std::string_view model);

/// Expressions that are read once and evaluated again and again, as those of alert rules. Immutable, thread-safe.
class PreparedExpressions
{
public:
    using Values = std::map<std::string, Result<ValueSet>>;
    struct Step; // one expression

    explicit PreparedExpressions(const std::vector<DataQuery> &expressions);
    ~PreparedExpressions();

    /// Values of the expressions, and of the queries in @p data that they need, by refId; an expression that needs a failed one fails too
    /// and names it. The expressions' time ranges are moved by @p shift.
    [[nodiscard]] Values evaluate(const QueryResults &data, const MemoryBudget &budget, Millis shift = Millis(0)) const;

private:
    std::vector<Step> m_steps;
};

/// Evaluates @p expressions on @p data, the results of the request's other queries, in the order of what they need; answers
/// the data's results and the expressions', without the queries that are hidden. Errors are per query: an expression that
/// needs a failed one fails too and names it. The work counts toward the memory budget of @p data. Thread-safe.
[[nodiscard]] QueryResults evaluateExpressions(const std::vector<DataQuery> &expressions, QueryResults data,
                                               const std::vector<std::string> &hiddenRefIds);

} // namespace mdash
