#pragma once

#include <string>
#include <string_view>

namespace mdash {

enum class SqlDialect { Postgres, MySql, ClickHouse };

/// Scans SQL character by character to distinguish code from quoted text and comments. Assumes standard_conforming_strings and no
/// NO_BACKSLASH_ESCAPES, which data source connections ensure.
class SqlScanner
{
public:
    enum class Place { Code, Text, Name, DollarText, LineComment, BlockComment };

    explicit SqlScanner(SqlDialect dialect) : m_isMySql(dialect == SqlDialect::MySql), m_isClickHouse(dialect == SqlDialect::ClickHouse) {}

    void take(char c);

    /// The context of the next character.
    [[nodiscard]] Place place() const { return m_place; }
    [[nodiscard]] bool isInComment() const { return m_place == Place::LineComment || m_place == Place::BlockComment; }
    [[nodiscard]] bool isAfterBackslash() const { return m_isAfterBackslash; }
    [[nodiscard]] bool isInWord() const { return !m_word.empty(); }
    /// The characters that must be doubled inside the current quotes.
    [[nodiscard]] std::string special() const { return m_hasEscapes ? std::string{m_quote, '\\'} : std::string{m_quote}; }

private:
    void takeInCode(char c);
    void openQuote(char quote);
    void takeInBlockComment(char c);

    bool m_isMySql, m_isClickHouse;
    Place m_place = Place::Code;
    std::string m_word; // the word that ends here; in a DollarText, its tag
    std::size_t m_matched = 0; // matched characters of that tag
    std::size_t m_depth = 0; // comment nesting depth
    char m_quote = 0, m_last = 0, m_beforeLast = 0;
    bool m_hasEscapes = false, m_isAfterBackslash = false;
};

/// Returns a masked copy of @p sql with the same length. Comments become spaces and quoted text becomes apostrophes, so a search finds only
/// code.
[[nodiscard]] std::string sqlCodeOf(std::string_view sql, SqlDialect dialect);

} // namespace mdash
