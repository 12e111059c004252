#include "panels/queries/sqlscanner.h"

#include "base/asciitext.h"

#include <utility>

namespace mdash {

void SqlScanner::take(char c)
{
    const std::size_t depth = m_depth;
    switch (m_place) {
    case Place::Code: takeInCode(c); break;
    case Place::BlockComment: takeInBlockComment(c); break;
    case Place::LineComment:
        if (c == '\n' || (c == '\r' && !m_isMySql && !m_isClickHouse))
            m_place = Place::Code;
        break;
    case Place::DollarText:
        m_matched = c == m_word[m_matched] ? m_matched + 1 : c == '$' ? 1 : 0;
        if (m_matched == m_word.size()) {
            m_place = Place::Code;
            m_word.clear();
        }
        break;
    case Place::Text:
    case Place::Name:
        if (c == m_quote && !m_isAfterBackslash)
            m_place = Place::Code;
        m_isAfterBackslash = c == '\\' && m_hasEscapes && !m_isAfterBackslash;
        break;
    }
    m_beforeLast = std::exchange(m_last, depth == m_depth ? c : ' '); // the last character of one comment marker cannot start another
}

void SqlScanner::takeInCode(char c)
{
    const auto byte = static_cast<unsigned char>(c);
    const bool isBlank = byte <= ' ';
    if (c == '\'' || c == '"' || (c == '`' && (m_isMySql || m_isClickHouse))) {
        openQuote(c);
        return;
    }
    m_hasEscapes = m_hasEscapes && (isBlank || c == '-'); // E'…' continues in the next quoted string, even after a comment
    if (c == '$' && !m_isMySql && m_word.starts_with('$')) {
        m_place = Place::DollarText;
        m_matched = 0;
    } else if ((m_isClickHouse && (c == '#' || (c == '/' && m_last == '/'))) ||
               (m_isMySql ? c == '#' || (isBlank && c != '\n' && m_last == '-' && m_beforeLast == '-') : c == '-' && m_last == '-')) {
        m_place = Place::LineComment;
    } else if (c == '*' && m_last == '/') {
        m_place = Place::BlockComment;
        m_depth = 1;
    }
    if (isWord(c) || c == '$' || byte >= 0x80)
        m_word += c;
    else
        m_word.clear();
}

void SqlScanner::openQuote(char quote)
{
    m_quote = quote;
    m_place = quote == '`' || (quote == '"' && !m_isMySql) ? Place::Name : Place::Text;
    m_hasEscapes = m_isClickHouse || (m_place == Place::Text && (m_isMySql || m_hasEscapes || m_word == "e" || m_word == "E"));
    m_word.clear();
}

void SqlScanner::takeInBlockComment(char c)
{
    if (c == '*' && m_last == '/' && !m_isMySql)
        ++m_depth;
    else if (c == '/' && m_last == '*' && --m_depth == 0)
        m_place = Place::Code;
}

std::string sqlCodeOf(std::string_view sql, SqlDialect dialect)
{
    std::string code(sql);
    SqlScanner scanner(dialect);
    for (std::size_t at = 0; at < sql.size(); ++at) {
        const bool wasCode = scanner.place() == SqlScanner::Place::Code, wasComment = scanner.isInComment();
        scanner.take(sql[at]);
        const bool isEmptyComment = sql[at] == '\n' && sql.substr(0, at).ends_with("--");
        if (wasCode && (scanner.isInComment() || isEmptyComment)) {
            const std::size_t mark = sql[at] == '#' ? 1 : sql[at] == '*' || sql[at] == '-' || sql[at] == '/' ? 2 : 3;
            code.replace(at + 1 - mark, mark, mark, ' ');
        } else if (!wasCode || scanner.place() != SqlScanner::Place::Code) {
            code[at] = wasComment ? ' ' : '\'';
        }
    }
    return code;
}

} // namespace mdash
