#include "panels/queries/promqltokens.h"

#include "base/asciitext.h"

namespace mdash {
namespace {

/// MetricsQL also allows dots, letters of any script and escaped characters.
bool isInPromQlWord(char c)
{
    return isWord(c) || c == ':' || c == '.' || c == '\\' || static_cast<unsigned char>(c) >= 0x80;
}

} // namespace

PromQlTokens::PromQlTokens(std::string_view query) : m_query(query)
{
    std::vector<std::size_t> open;
    for (std::size_t at = 0, end = 0; at < query.size(); at = end) {
        end = std::min(endOfToken(at), query.size());
        if (query[at] == '(')
            open.push_back(m_tokens.size());
        if (query[at] == ')' && !open.empty()) {
            m_closers[open.back()] = m_tokens.size();
            open.pop_back();
        }
        if (static_cast<unsigned char>(query[at]) > ' ' && query[at] != '#')
            m_tokens.push_back(query.substr(at, end - at));
    }
}

bool PromQlTokens::isName(std::size_t index) const
{
    return index < size() && isInPromQlWord(m_tokens[index].front()) && m_tokens[index].find_first_of(".0123456789") != 0;
}

std::string PromQlTokens::withInsertions(const std::map<std::size_t, std::string> &insertions) const
{
    std::string written;
    std::size_t copied = 0;
    for (const auto &[at, text] : insertions) {
        written.append(m_query.substr(copied, at - copied)).append(text);
        copied = at;
    }
    return written.append(m_query.substr(copied));
}

std::size_t PromQlTokens::endOfToken(std::size_t at) const
{
    const char first = m_query[at];
    if (first == '#')
        return m_query.find('\n', at);
    if (m_query.substr(at).starts_with("${"))
        return std::min(m_query.find('}', at), m_query.size()) + 1;
    if (first == '"' || first == '\'' || first == '`') {
        for (++at; at < m_query.size() && m_query[at] != first;)
            at += m_query[at] == '\\' && first != '`' ? 2 : 1;
        return at + 1;
    }
    std::size_t end = first == '$' ? at + 1 : at;
    while (end < m_query.size() && isInPromQlWord(m_query[end]))
        end += m_query[end] == '\\' ? 2 : 1;
    return std::max(end, at + 1);
}

} // namespace mdash
