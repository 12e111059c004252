#pragma once

#include "features/signin/claims/jmespathfunctions.h"

#include <optional>

namespace mdash::jmespath {

enum class Operation {
    Current,
    Literal,
    Field,
    Index,
    Slice,
    Pipe, // each operand gets the result of the one before
    Or,
    And,
    Not,
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    Flatten,
    FieldValues,
    Filter, // operands: the array, the condition
    Project, // operands: the array, what to apply to each element
    List,
    Object,
    Call,
};

struct Expression
{
    Operation operation = Operation::Current;
    std::vector<Expression> operands;
    Values constants; // a literal, the name of a field, or the keys of an object
    std::array<std::optional<qint64>, 3> indexes; // an index, or the start, stop and step of a slice
    const Builtin *function = nullptr;
    int depth = 0;
};

[[nodiscard]] Result<Expression> parseExpression(QStringView text);

} // namespace mdash::jmespath
