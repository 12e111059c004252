#pragma once

#include "features/signin/claims/jmespathvalue.h"

#include <array>
#include <functional>

namespace mdash::jmespath {

enum class Parameter { Any, Number, String, Array, Object, Sequence, Sized, Numbers, Strings, Sortable, Expression };

struct Invocation
{
    Budget &budget;
    std::string_view name;
    Values arguments; // null in the place of an expression
    std::function<Result<Value>(const Value &)> expression; // the argument with "&", if any

    const Data &operator[](std::size_t index) const { return *arguments[index]; }
};

struct Builtin
{
    std::string_view name;
    std::vector<Parameter> parameters;
    Result<Value> (*body)(const Invocation &);
    bool isVariadic = false;

    [[nodiscard]] Parameter parameter(std::size_t index) const { return parameters[std::min(index, parameters.size() - 1)]; }
    /// Checks the types of the arguments, and runs the body.
    [[nodiscard]] Result<Value> invoke(const Invocation &call) const;
};

/// Null if there is no such function.
[[nodiscard]] const Builtin *findBuiltin(std::string_view name);

} // namespace mdash::jmespath
