#include "features/alerting/routing/matchertext.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Operator = LabelMatcher::Operator;
constexpr std::array<std::string_view, 4> operators{"=", "!=", "=~", "!~"};

constexpr std::string_view matcherSpace = " \t\r\n\f";

/// Any other backslash is kept, so that `\d` need not be escaped.
std::string unescapedMatcherText(std::string_view text)
{
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool isEscape = text[i] == '\\' && i + 1 < text.size() && (text[i + 1] == '"' || text[i + 1] == '\\' || text[i + 1] == 'n');
        i += isEscape ? 1 : 0;
        out += isEscape && text[i] == 'n' ? '\n' : text[i];
    }
    return out;
}

/// Alertmanager drops a closing brace even if it ends `[0-9]{3}`, which silently changes the pattern. This function keeps such a brace.
std::string_view withoutMatcherBraces(std::string_view text)
{
    text = trimmed(text, matcherSpace);
    const bool isBraced = text.starts_with('{');
    if (text.ends_with('}') && (isBraced || std::ranges::count(text, '}') > std::ranges::count(text, '{')))
        text.remove_suffix(1);
    return text.substr(isBraced ? 1 : 0);
}

/// Reads matchers from a text one by one.
class MatcherReader
{
public:
    enum class Comma { Separates, IsText };

    MatcherReader(std::string_view text, Comma comma) : m_rest(text), m_comma(comma) { skipSpace(); }

    [[nodiscard]] bool isAtEnd() const { return m_rest.empty(); }
    /// Also consumes the following comma.
    std::optional<LabelMatcher> next()
    {
        const auto label = m_rest.starts_with('"') ? takeQuoted() : std::string(take(m_rest.find_first_of("=!~, \t\r\n\f{}\"")));
        skipSpace();
        const std::size_t length = m_rest.starts_with('!') || m_rest.starts_with("=~") ? 2 : 1;
        const auto op = matcherOperatorOf(take(length));
        skipSpace();
        const auto value = m_rest.starts_with('"') ? takeQuoted() : unescapedMatcherText(trimmed(take(endOfBareValue()), matcherSpace));
        skipSpace();
        if (!label || label->empty() || !op || !value || (!isAtEnd() && take(1) != ","))
            return std::nullopt;
        skipSpace();
        return createMatcher(*label, *op, *value);
    }

private:
    std::string_view take(std::size_t count)
    {
        const std::string_view taken = m_rest.substr(0, count);
        m_rest.remove_prefix(taken.size());
        return taken;
    }
    void skipSpace() { take(m_rest.find_first_not_of(matcherSpace)); }
    /// The position of the first comma that is not part of a repetition such as `{1,3}`.
    [[nodiscard]] std::size_t endOfBareValue() const
    {
        constexpr std::string_view digits = "0123456789";
        std::size_t comma = m_comma == Comma::Separates ? m_rest.find(',') : std::string_view::npos;
        for (; comma != std::string_view::npos && comma > 0; comma = m_rest.find(',', comma + 1)) {
            const std::size_t open = m_rest.find_last_not_of(digits, comma - 1), close = m_rest.find_first_not_of(digits, comma + 1);
            if (open >= comma - 1 || close == std::string_view::npos || m_rest[open] != '{' || m_rest[close] != '}')
                break;
        }
        return comma;
    }
    /// Returns nullopt if the closing quote is missing.
    std::optional<std::string> takeQuoted()
    {
        for (std::size_t i = 1; i < m_rest.size(); i += m_rest[i] == '\\' ? 2 : 1) {
            if (m_rest[i] == '"')
                return unescapedMatcherText(take(i + 1).substr(1, i - 1));
        }
        return std::nullopt;
    }

    std::string_view m_rest;
    const Comma m_comma;
};

std::string inMatcherQuotes(const std::string &text)
{
    return '"' + QByteArray::fromStdString(text).replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n").toStdString() + '"';
}

} // namespace

std::string quotedMatcherText(const LabelMatcher &matcher)
{
    const std::string label = std::ranges::all_of(matcher.label, isWord) ? matcher.label : inMatcherQuotes(matcher.label);
    return label + std::string(textOf(matcher.op)) + inMatcherQuotes(matcher.value);
}

std::string linkMatcherText(const std::string &name, const std::string &value)
{
    const bool isPlain = name.find_first_of("=!~\"") == name.npos && !value.starts_with('~');
    return isPlain ? name + '=' + value : inMatcherQuotes(name) + '=' + inMatcherQuotes(value);
}

std::string_view textOf(Operator op)
{
    return operators[static_cast<std::size_t>(op)];
}

std::optional<Operator> matcherOperatorOf(std::string_view text)
{
    const auto found = std::ranges::find(operators, text);
    return found == operators.end() ? std::nullopt : std::optional(static_cast<Operator>(found - operators.begin()));
}

Result<std::vector<LabelMatcher>> parseMatchers(std::string_view text, ReadFrom source)
{
    std::vector<LabelMatcher> matchers;
    for (MatcherReader reader(withoutMatcherBraces(text), MatcherReader::Comma::Separates); !reader.isAtEnd();) {
        auto matcher = reader.next();
        if (!matcher)
            return fail(ErrorCode::InvalidInput,
                        userText("routing.badMatcher",
                                 uR"(bad matcher "%1": expected a label, one of = != =~ !~ and a value, such as severity="high")"_s, text));
        if (source == ReadFrom::Input)
            TRY(checkMatcher(*matcher));
        matchers.push_back(*std::move(matcher));
    }
    return matchers;
}

Result<std::vector<LabelMatcher>> parseFilterMatchers(std::string_view text)
{
    auto matchers = parseMatchers(text);
    if (matchers)
        return matchers;
    MatcherReader reader(text, MatcherReader::Comma::IsText);
    const auto single = reader.next();
    // With a second operator, the text is more likely a list with a mistake.
    if (!single || !reader.isAtEnd() || single->value.find_first_of("=~") != std::string::npos)
        return matchers;
    return checkMatcher(*single).map([&] { return std::vector{*single}; });
}

} // namespace mdash
