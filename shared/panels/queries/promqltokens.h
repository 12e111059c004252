#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// The tokens of a PromQL or MetricsQL query: words, macros, quoted strings and single symbols, without white space and comments.
/// They point into the query.
class PromQlTokens
{
public:
    explicit PromQlTokens(std::string_view query);

    [[nodiscard]] std::size_t size() const { return m_tokens.size(); }
    /// Empty beyond either end.
    [[nodiscard]] std::string_view operator[](std::size_t index) const { return index < size() ? m_tokens[index] : std::string_view(""); }
    /// A word that is not a number, duration or macro.
    [[nodiscard]] bool isName(std::size_t index) const;
    /// Returns the index of the round bracket that closes the one at @p index, or 0 if there is none.
    [[nodiscard]] std::size_t closerOf(std::size_t index) const { return m_closers.contains(index) ? m_closers.at(index) : 0; }
    [[nodiscard]] std::size_t offsetOf(std::size_t index) const
    {
        return static_cast<std::size_t>(m_tokens[index].data() - m_query.data());
    }
    /// The query with each text inserted at its offset.
    [[nodiscard]] std::string withInsertions(const std::map<std::size_t, std::string> &insertions) const;

private:
    [[nodiscard]] std::size_t endOfToken(std::size_t at) const;

    std::string_view m_query;
    std::vector<std::string_view> m_tokens;
    std::map<std::size_t, std::size_t> m_closers;
};

} // namespace mdash
