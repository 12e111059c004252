#pragma once

#include "base/timerange.h"
#include "features/datasources/queries/expressions/querymath.h"

#include <functional>

namespace mdash {

/// An expression, parsed from its model.
struct ExpressionCommand
{
    struct Context
    {
        const std::map<std::string, ValueSet> &inputs; // all of its inputs, by refId
        TimeRange range;
        const MemoryBudget &budget;
    };

    std::set<std::string> needs; // refIds
    std::function<Result<ValueSet>(const Context &)> run; // do not call if there is a problem
    UserText problem{}; // starts with the field's path
};

[[nodiscard]] ExpressionCommand readExpressionCommand(std::string_view model);

} // namespace mdash
