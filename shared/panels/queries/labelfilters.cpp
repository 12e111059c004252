#include "panels/queries/labelfilters.h"

#include "base/asciitext.h"
#include "panels/queries/logqlfilters.h"
#include "panels/variables/interpolateformats.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view bar = "__gfp__";
constexpr std::string_view comma = "__gfc__"; // newer pages write it, since they put labels behind commas

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

bool startsName(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

std::string withReplaced(std::string text, std::string_view what, std::string_view by)
{
    for (auto at = text.find(what); at != std::string::npos; at = text.find(what, at + by.size()))
        text.replace(at, what.size(), by);
    return text;
}

std::string matcherText(std::string_view value)
{
    return '"' + withReplaced(escaped(value, "\\\"", "\\"), "\n", "\\n") + '"';
}

Result<std::string> matcherOf(const LabelFilter &filter)
{
    const auto refused = [](const UserText &what, const std::string &got) {
        return fail(ErrorCode::InvalidInput,
                    userText("panels.invalidFilter", u"Filter: expected %1, got \"%2\""_s, what, QString::fromStdString(got).left(100)));
    };
    if (!isLabelName(filter.label))
        return refused(userText("expected.labelName", u"a label name"_s), filter.label);
    const std::string &operation = filter.operation;
    if (operation == "=" || operation == "!=" || operation == "=~" || operation == "!~")
        return filter.label + operation + matcherText(filter.values.front());
    if (operation != "=|" && operation != "!=|")
        return refused(userText("expected.matchOperator", u"one of = != =~ !~"_s), operation);
    std::string choices;
    for (const std::string &value : filter.values)
        choices += (choices.empty() ? "" : "|") + escaped(value, "\\^$*+?.()|[]{}", "\\");
    return filter.label + (operation == "=|" ? "=~" : "!~") + matcherText(choices);
}

/// Copies a PromQL query and puts matchers into its selectors: `{…}`, and names that stand alone.
class SelectorWriter
{
public:
    SelectorWriter(std::string_view query, std::string_view matchers) : m_query(query), m_matchers(matchers) {}

    std::string write()
    {
        while (m_at < m_query.size()) {
            const char c = m_query[m_at];
            if (c == '"' || c == '\'' || c == '`')
                copyTo(endOfQuoted(m_at));
            else if (c == '#')
                copyTo(m_query.find('\n', m_at));
            else if (c == '[')
                copyTo(m_query.find(']', m_at));
            else if (c == '{')
                writeBraces();
            else if (startsName(c) || c == ':')
                writeName();
            else if (c == '$' && m_query.substr(m_at + 1).starts_with('{'))
                copyTo(m_query.find('}', m_at)); // a macro
            else if (isDigit(c) || c == '$')
                copyTo(endOfWord(m_at + 1));
            else
                m_out += m_query[m_at++];
        }
        return std::move(m_out);
    }

private:
    void copyTo(std::size_t end)
    {
        end = std::min(end, m_query.size());
        m_out += m_query.substr(m_at, end - m_at);
        m_at = end;
    }

    [[nodiscard]] std::size_t endOfQuoted(std::size_t at) const
    {
        const char quote = m_query[at];
        for (++at; at < m_query.size() && m_query[at] != quote; ++at)
            at += m_query[at] == '\\' && quote != '`' ? 1 : 0;
        return at + 1;
    }

    [[nodiscard]] std::size_t endOfWord(std::size_t at) const
    {
        while (at < m_query.size() && (startsName(m_query[at]) || isDigit(m_query[at]) || m_query[at] == ':'))
            ++at;
        return at;
    }

    [[nodiscard]] std::size_t afterBlanks(std::size_t at) const { return std::min(m_query.find_first_not_of(" \t\r\n", at), m_query.size()); }

    void writeBraces()
    {
        std::size_t end = m_at + 1;
        while (end < m_query.size() && m_query[end] != '}') {
            const char c = m_query[end];
            const bool isQuote = c == '"' || c == '\'' || c == '`';
            end = isQuote ? endOfQuoted(end) : c == '#' ? m_query.find('\n', end) : end + 1;
        }
        const bool isClosed = end < m_query.size();
        const std::string_view inside = m_query.substr(m_at + 1, end - m_at - 1);
        const auto last = inside.find_last_not_of(" \t\r\n");
        copyTo(end);
        if (isClosed)
            m_out.append(last == std::string_view::npos || inside[last] == ',' ? "" : ",").append(m_matchers);
    }

    void writeName()
    {
        const std::size_t end = endOfWord(m_at);
        const std::size_t next = afterBlanks(end);
        const std::string word = lowered(m_query.substr(m_at, end - m_at));
        copyTo(end);
        if (isOneOf(word, groupings) && next < m_query.size() && m_query[next] == '(') {
            copyTo(m_query.find(')', next));
            return;
        }
        const bool isCalled = next < m_query.size() && (m_query[next] == '(' || m_query[next] == '{');
        const std::string following = lowered(m_query.substr(next, endOfWord(next) - next));
        const bool isAggregation = following == "by" || following == "without";
        if (!isCalled && !isAggregation && !isOneOf(word, groupings) && !isOneOf(word, keywords))
            m_out.append("{").append(m_matchers).append("}");
    }

    template<std::size_t N>
    static bool isOneOf(std::string_view word, const std::array<std::string_view, N> &list)
    {
        return std::find(list.begin(), list.end(), word) != list.end();
    }

    static constexpr std::array<std::string_view, 6> groupings = {"by", "without", "on", "ignoring", "group_left", "group_right"};
    static constexpr std::array<std::string_view, 8> keywords = {"and", "or", "unless", "atan2", "bool", "offset", "inf", "nan"};

    std::string_view m_query;
    std::string_view m_matchers;
    std::size_t m_at = 0;
    std::string m_out;
};

} // namespace

std::optional<LabelFilter> readLabelFilter(std::string_view text)
{
    std::vector<std::string> parts;
    for (std::size_t begin = 0; begin <= text.size();) {
        const std::size_t end = std::min(text.find('|', begin), text.size());
        parts.push_back(withReplaced(withReplaced(std::string(text.substr(begin, end - begin)), bar, "|"), comma, ","));
        begin = end + 1;
    }
    if (parts.size() < 3 || parts[0].empty() || parts[1].empty())
        return std::nullopt;
    parts[0].resize(std::min(parts[0].size(), parts[0].find(','))); // what people read of the label stands behind it
    if (!parts[1].ends_with('|')) { // one value, typed with bars
        for (std::size_t i = 3; i < parts.size(); ++i)
            parts[2] += '|' + parts[i];
        parts.resize(3);
    }
    return LabelFilter{std::move(parts[0]), std::move(parts[1]), {std::make_move_iterator(parts.begin() + 2), std::make_move_iterator(parts.end())}};
}

std::string writeLabelFilter(const LabelFilter &filter)
{
    std::string text = withReplaced(filter.label, "|", bar) + '|' + withReplaced(filter.operation, "|", bar);
    for (const std::string &value : filter.values)
        text += '|' + withReplaced(value, "|", bar);
    return text;
}

std::string describeLabelFilter(const LabelFilter &filter)
{
    std::string values;
    for (const std::string &value : filter.values)
        values += (values.empty() ? "" : ", ") + value;
    return filter.label + ' ' + filter.operation + ' ' + values;
}

bool isLabelName(std::string_view text)
{
    return !text.empty() && startsName(text.front()) && std::all_of(text.begin(), text.end(), [](char c) { return startsName(c) || isDigit(c); });
}

Result<std::string> withLabelFilters(std::string_view query, const std::vector<LabelFilter> &filters, QueryLanguage language)
{
    std::string matchers;
    std::vector<LogQlMatcher> ofLogs;
    for (const LabelFilter &filter : filters) {
        const auto matcher = matcherOf(filter);
        if (!matcher)
            return tl::unexpected(matcher.error());
        matchers += (matchers.empty() ? "" : ",") + *matcher;
        ofLogs.push_back({filter.label, *matcher});
    }
    if (matchers.empty())
        return std::string(query);
    return language == QueryLanguage::PromQl ? SelectorWriter(query, matchers).write() : withLogQlMatchers(query, ofLogs);
}

} // namespace mdash
