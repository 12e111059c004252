#include "features/alerting/routing/matchertext.h"

#include "base/regex.h"
#include "base/utf8.h"

#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Operator = LabelMatcher::Operator;
constexpr std::array<std::string_view, 4> operators{"=", "!=", "=~", "!~"};

/// Takes one matcher after the other from a text.
class MatcherReader
{
public:
    explicit MatcherReader(std::string_view text) : m_rest(text) { skipSpace(); }

    [[nodiscard]] bool isAtEnd() const { return m_rest.empty(); }
    bool take(char wanted)
    {
        if (!m_rest.starts_with(wanted))
            return false;
        m_rest.remove_prefix(1);
        skipSpace();
        return true;
    }
    std::optional<LabelMatcher> next()
    {
        LabelMatcher matcher;
        if (m_rest.starts_with('"')) {
            if (!takeQuoted(matcher.label))
                return std::nullopt;
        } else {
            matcher.label = takeUntil("=!~, \t\n{}\"");
        }
        skipSpace();
        const auto op = m_rest.size() > 1 ? matcherOperatorOf(m_rest.substr(0, 2)) : std::nullopt;
        matcher.op = op.value_or(Operator::Equal);
        if (matcher.label.empty() || (!op && !m_rest.starts_with('=')))
            return std::nullopt;
        m_rest.remove_prefix(op ? 2 : 1);
        skipSpace();
        if (!m_rest.starts_with('"'))
            matcher.value = takeUntil(",}");
        else if (!takeQuoted(matcher.value))
            return std::nullopt;
        while (matcher.value.ends_with(' ') && !m_wasQuoted)
            matcher.value.pop_back();
        skipSpace();
        return matcher;
    }

private:
    void skipSpace() { m_rest.remove_prefix(std::min(m_rest.find_first_not_of(" \t\r\n"), m_rest.size())); }
    std::string takeUntil(std::string_view ends)
    {
        m_wasQuoted = false;
        const std::string taken(m_rest.substr(0, m_rest.find_first_of(ends)));
        m_rest.remove_prefix(taken.size());
        return taken;
    }
    /// False if the closing quote is missing.
    bool takeQuoted(std::string &into)
    {
        m_wasQuoted = true;
        for (std::size_t i = 1; i < m_rest.size(); ++i) {
            if (m_rest[i] == '"') {
                m_rest.remove_prefix(i + 1);
                return true;
            }
            if (m_rest[i] == '\\' && i + 1 < m_rest.size() && (m_rest[i + 1] == '"' || m_rest[i + 1] == '\\' || m_rest[i + 1] == 'n'))
                into += m_rest[++i] == 'n' ? '\n' : m_rest[i];
            else
                into += m_rest[i];
        }
        return false;
    }

    std::string_view m_rest;
    bool m_wasQuoted = false;
};

} // namespace

std::string_view textOf(Operator op)
{
    return operators[static_cast<std::size_t>(op)];
}

std::optional<Operator> matcherOperatorOf(std::string_view text)
{
    const auto found = std::ranges::find(operators, text);
    return found == operators.end() ? std::nullopt : std::optional(static_cast<Operator>(found - operators.begin()));
}

Result<std::vector<LabelMatcher>> parseMatchers(std::string_view text)
{
    const auto bad = [&] {
        return fail(
            ErrorCode::InvalidInput,
            u"bad matcher \"%1\": expected a label, one of = != =~ !~ and a value, such as severity=\"high\""_s.arg(fromUtf8(text)));
    };
    MatcherReader reader(text);
    const bool isBraced = reader.take('{');
    std::vector<LabelMatcher> matchers;
    while (!reader.isAtEnd() && !(isBraced && reader.take('}'))) {
        auto matcher = reader.next();
        if (!matcher)
            return bad();
        if (auto good = checkMatcher(*matcher); !good)
            return tl::unexpected(good.error());
        matchers.push_back(*std::move(matcher));
        if (isBraced && reader.take('}'))
            break;
        if (!reader.take(',') && !reader.isAtEnd())
            return bad();
    }
    if (!reader.isAtEnd() || matchers.empty())
        return bad();
    return matchers;
}

Result<void> checkMatcher(const LabelMatcher &matcher)
{
    if (matcher.label.empty())
        return fail(ErrorCode::InvalidInput, u"a matcher has no label: expected its name, such as severity"_s);
    if (matcher.op == Operator::Equal || matcher.op == Operator::NotEqual)
        return {};
    const auto compiled = Regex::compile("^(?:" + matcher.value + ")$");
    if (!compiled)
        return fail(ErrorCode::InvalidInput, u"matcher of %1: \"%2\" is no regular expression: %3"_s.arg(
                                                 fromUtf8(matcher.label), fromUtf8(matcher.value), compiled.error().detail));
    return {};
}

} // namespace mdash
