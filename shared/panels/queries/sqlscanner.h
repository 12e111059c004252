#pragma once

#include <string>
#include <string_view>

namespace mdash {

enum class SqlFlavour { Postgres, MySql };

/// Follows SQL character by character, to know what is code and what stands in quotes or comments. It reads as servers do with
/// standard_conforming_strings and without NO_BACKSLASH_ESCAPES, which connections to data sources see to.
class SqlScanner
{
public:
    enum class Place { Code, Text, Name, DollarText, LineComment, BlockComment };

    explicit SqlScanner(SqlFlavour flavour) : m_isMySql(flavour == SqlFlavour::MySql) {}

    void take(char c);

    /// Of the next character.
    [[nodiscard]] Place place() const { return m_place; }
    [[nodiscard]] bool isInComment() const { return m_place == Place::LineComment || m_place == Place::BlockComment; }
    [[nodiscard]] bool isAfterBackslash() const { return m_isAfterBackslash; }
    [[nodiscard]] bool isInWord() const { return !m_word.empty(); }
    /// What has to be doubled within the quotes that are open.
    [[nodiscard]] std::string special() const { return m_hasEscapes ? std::string{m_quote, '\\'} : std::string{m_quote}; }

private:
    void takeInCode(char c);
    void openQuote(char quote);
    void takeInBlockComment(char c);

    bool m_isMySql;
    Place m_place = Place::Code;
    std::string m_word; // that ends here; in a DollarText, its tag
    std::size_t m_matched = 0; // of that tag
    std::size_t m_depth = 0; // of comments
    char m_quote = 0, m_last = 0, m_beforeLast = 0;
    bool m_hasEscapes = false, m_isAfterBackslash = false;
};

/// @p sql, as long as before, with blanks for comments and apostrophes for whatever is quoted: what is found in it is code.
[[nodiscard]] std::string sqlCodeOf(std::string_view sql, SqlFlavour flavour);

} // namespace mdash
