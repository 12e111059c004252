#pragma once

#include "features/alerting/templates/templatevalue.h"

namespace mdash::tmpl {

struct Token
{
    enum class Kind { End, Name, Field, Dot, Variable, Constant, Sign };

    Kind kind = Kind::End;
    std::string_view text; // as written
    Value constant;
    bool followsSpace = false;
};

/// Text, and the `{{ … }}` after it.
struct Segment
{
    std::string_view text; // without the white space that `{{-` and `-}}` trim
    std::vector<Token> tokens; // ends with End; empty for a comment and at the end of the template
};

/// Splits a template into tokens. Throws Failure.
class Lexer
{
public:
    /// @p text must outlive the lexer and its results.
    explicit Lexer(std::string_view text) : m_rest(text) {}

    [[nodiscard]] bool isOver() const { return m_rest.empty(); }
    [[nodiscard]] Segment next();
    /// The line and source text of the latest action.
    [[nodiscard]] int line() const { return m_line; }
    [[nodiscard]] std::string_view action() const;

private:
    std::string_view take(std::size_t count);
    bool skipSpace();
    bool takeClose();
    Token token();
    Token quoted();
    Token number();
    [[nodiscard]] std::size_t endOfName(std::size_t from, std::string_view joints) const;

    std::string_view m_rest, m_fromAction;
    int m_line = 1, m_lineOfRest = 1;
};

} // namespace mdash::tmpl
