#include "base/utf8.h"
#include "features/datasources/queries/influx/influxreadonly.h"
#include "features/datasources/queries/influx/influxtokens.h"

#include <set>
#include <vector>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A string that is not closed ends with its line.
std::size_t influxQlStringLength(std::string_view text)
{
    std::size_t end = 1;
    while (end < text.size() && text[end] != text.front() && text[end] != '\n' && text[end] != '\r')
        end += text[end] == '\\' ? 2 : 1;
    return end + 1;
}

/// A number takes one dot, also without digits after it, and a keyword can follow it directly, as in `1.INTO`.
std::size_t influxQlNumberLength(std::string_view text)
{
    constexpr std::string_view digits = "0123456789";
    const std::size_t end = text.find_first_not_of(digits);
    return end != std::string_view::npos && text[end] == '.' ? text.find_first_not_of(digits, end + 1) : end;
}

/// Can exceed the length of @p text.
std::size_t influxQlTokenLength(std::string_view text, bool takesRegex)
{
    const char first = text.front();
    if (text.starts_with("--"))
        return text.find_first_of("\r\n");
    if (text.starts_with("/*"))
        return std::min(text.find("*/", 2), text.size()) + 2;
    if (first == '/' && takesRegex)
        return influxRegexLength(text);
    if (first == '\'' || first == '"')
        return influxQlStringLength(text);
    if (first >= '0' && first <= '9')
        return influxQlNumberLength(text);
    return isInfluxNameByte(first) || first == '$' ? influxNameLength(text) : 1;
}

/// Follows a query far enough to tell a slash that begins a regular expression from one that divides.
class InfluxQlPlace
{
public:
    [[nodiscard]] bool startsStatement() const { return m_previous == ";"; }

    [[nodiscard]] bool takesRegex() const
    {
        static const std::set<std::string_view> beforeRegex{"select", "from", "by", ",", "(", "=", "~"};
        if (m_previous == ".") // `policy./a/` names measurements, but `field./2` divides
            return m_isInSources.back();
        return beforeRegex.contains(m_previous);
    }

    void pass(std::string word)
    {
        if (word == "(")
            m_isInSources.push_back(false);
        else if (word == ")" && m_isInSources.size() > 1)
            m_isInSources.pop_back();
        else if (word == "from" || word == "measurement")
            m_isInSources.back() = true;
        else if (word == "select" || word == "where" || word == "by")
            m_isInSources.back() = false;
        m_previous = std::move(word);
    }

private:
    std::string m_previous = ";"; // in lower case
    std::vector<bool> m_isInSources{false}; // for each depth of parentheses
};

tl::unexpected<Error> refuseInfluxQl(std::string_view found)
{
    return fail(ErrorCode::Forbidden,
                userText("influxdb.readOnly",
                         u"Expected SELECT without INTO, SHOW or EXPLAIN, got %1. Other statements need the data source's allowWrites"_s,
                         fromUtf8(found).left(40)),
                u"query.readOnly"_s);
}

} // namespace

Result<void> checkInfluxQlOnlyReads(std::string_view text)
{
    static const std::set<std::string_view> statementStarts{"select", "show", "explain", ";"};
    if (text.find('\0') != std::string_view::npos) // the server takes it for the end of a comment or of the text, and then reads on
        return refuseInfluxQl("U+0000");
    InfluxQlPlace place;
    while (!text.empty()) {
        const std::string_view token = text.substr(0, influxQlTokenLength(text, text.front() == '/' && place.takesRegex()));
        text.remove_prefix(token.size());
        if (token.find_first_not_of(" \t\r\n") == std::string_view::npos || token.starts_with("--") || token.starts_with("/*"))
            continue;
        std::string word = lowered(token);
        if (word == "into" || (place.startsStatement() && !statementStarts.contains(word)))
            return refuseInfluxQl(token);
        const bool isPartOfName = isWord(token.front()) && text.starts_with('"'); // the server reads `from"a"` as the name a
        place.pass(isPartOfName ? std::string() : std::move(word));
    }
    return {};
}

} // namespace mdash
