#pragma once

#include "base/error.h"
#include "panels/variables/interpolate.h"
#include "panels/variables/reference.h"

#include <string>
#include <string_view>

namespace mdash {

/// Knows, while it walks along a query, inside which quotes it is, and writes values as that place needs them.
class QueryLexer
{
public:
    explicit QueryLexer(QueryLanguage language) : m_language(language) {}

    /// Walks along @p text, a part of the query that stands as it is.
    void advance(std::string_view text);
    /// The text for @p value at this place. Fails with Forbidden as interpolateQuery() says.
    [[nodiscard]] Result<std::string> write(const Reference &reference, const ScopeValue &value, const QTimeZone &zone) const;
    /// Goes on behind the text of a value.
    void passValue();
    /// Outside strings, quoted names, regular expressions and comments.
    [[nodiscard]] bool isInCode() const { return m_quote == '\0'; }

private:
    void open(char c, char next);
    [[nodiscard]] bool opensRegex() const;
    [[nodiscard]] bool opensSlashedRegex() const;
    [[nodiscard]] bool opensName(char quote) const;
    [[nodiscard]] bool takesValue() const;
    [[nodiscard]] bool isInText() const;
    [[nodiscard]] bool holdsTyped(const ScopeValue &value, std::string_view format) const;
    [[nodiscard]] Result<std::string> inGraphite(const Reference &reference, const ScopeValue &value, const QTimeZone &zone) const;
    [[nodiscard]] Result<std::string> inLucene(const Reference &reference, const ScopeValue &value, const QTimeZone &zone) const;
    [[nodiscard]] std::string quoted(const ScopeValue &value) const;
    [[nodiscard]] std::string bare(const ScopeValue &value) const;
    [[nodiscard]] std::string stringEscaped(std::string_view text) const;

    QueryLanguage m_language;
    char m_quote = '\0'; // what is open: ' " ` or / of a regular expression, # of a comment to the end of the line, * of one to its mark
    bool m_afterBackslash = false;
    bool m_isRegex = false; // the open string is a regular expression
    bool m_isName = false; // the open quotes choose what is read: a measurement, field, tag or bucket
    bool m_isInWord = false;
    std::string m_word; // the last word outside quotes, in lower case
    std::string m_before; // the last two characters before it that are not blanks
};

/// A number without a sign, or a duration such as 5m: the same in all languages, and nothing but a value.
[[nodiscard]] bool isAmount(std::string_view text);

/// Forbidden: @p variable has a value that a viewer typed, where only one of its options may stand.
[[nodiscard]] tl::unexpected<Error> refuseTyped(std::string_view variable);

} // namespace mdash
