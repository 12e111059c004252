#pragma once

#include <string>
#include <string_view>

namespace mdash {

struct FluxToken
{
    enum class Kind { End, Name, Keyword, Literal, Punctuation };

    Kind kind = Kind::End;
    std::string_view text;
    char bracket = '\0'; // the innermost one around it, or `"` in a string's `${…}`
    bool isMember = false; // as `b` in `a.b`

    [[nodiscard]] bool endsOperand() const;
};

/// Splits Flux into tokens, without blanks and comments. The code in a string's `${…}` is split too.
class FluxScanner
{
public:
    explicit FluxScanner(std::string_view text) : m_rest(text) {}

    /// Ends early where the split depends on the server's version, or on grammar that is not followed here.
    [[nodiscard]] FluxToken next();
    /// What an early end has left.
    [[nodiscard]] std::string_view rest() const { return m_rest; }

private:
    void skipBlanksAndComments();
    [[nodiscard]] FluxToken scan();
    [[nodiscard]] FluxToken scanString();
    [[nodiscard]] FluxToken scanSlash();
    [[nodiscard]] FluxToken scanPunctuation();
    [[nodiscard]] FluxToken take(FluxToken::Kind kind, std::size_t length);

    std::string_view m_rest;
    std::string m_brackets; // that are open
    FluxToken m_last;
    bool m_isInHeader = false; // from a word such as `import` until the next punctuation
    bool m_expectsMember = false;
    bool m_hasEnded = false;
};

} // namespace mdash
