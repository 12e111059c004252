#pragma once

#include "base/timerange.h"
#include "features/queries/expressions/querymath.h"

#include <functional>

namespace mdash {

/// One expression, read from its model.
struct ExpressionCommand
{
    struct Context
    {
        const std::map<std::string, ValueSet> &inputs; // all that it needs, by refId
        TimeRange range;
        const MemoryBudget &budget;
        FunctionsOfNull nulls;
    };

    std::set<std::string> needs; // refIds
    std::function<Result<ValueSet>(const Context &)> run; // not to be called after a fatal problem
    ExpressionProblems problems{};
};

[[nodiscard]] ExpressionCommand readExpressionCommand(std::string_view model);

} // namespace mdash
