#pragma once

#include "features/signin/claims/jmespathvalue.h"

namespace mdash::jmespath {

struct Lexeme
{
    enum class Kind { End, Symbol, Name, QuotedName, Integer, Literal };

    Kind kind = Kind::End;
    qsizetype position = 0;
    QStringView source; // with its quotes, so only a symbol equals a symbol's text
    Value value; // of a name or literal
    qint64 integer = 0;
};

/// The last lexeme is the end. The lexemes point into @p text.
[[nodiscard]] Result<std::vector<Lexeme>> splitExpression(QStringView text);
[[nodiscard]] tl::unexpected<Error> expectedAt(const Lexeme &found, const UserText &expected);

} // namespace mdash::jmespath
