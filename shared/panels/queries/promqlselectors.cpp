#include "panels/queries/promqlselectors.h"

#include "base/asciitext.h"

#include <set>
#include <utility>

namespace mdash {
namespace {

class SelectorScanner
{
public:
    explicit SelectorScanner(const PromQlTokens &tokens) : m_tokens(tokens) {}

    std::vector<PromQlSelector> scan()
    {
        for (; m_at < m_tokens.size(); ++m_at) {
            const std::string_view token = m_tokens[m_at];
            if (m_tokens.isName(m_at)) {
                readName();
                continue;
            }
            if (token == "{")
                readBraces();
            else if (token == "[")
                skipTo("]");
            else if (token == "(")
                m_brackets.push_back({.holdsTemplates = lowered(m_tokens[m_at - 1]) == "with"});
            m_isAfterOperand = token.find_first_of("{[)$.0123456789") == 0;
            if (token == "," || token == ")")
                endArgument(token == ")");
        }
        return std::move(m_selectors);
    }

private:
    /// An open round bracket. The names that `WITH (name(parameter) = …)` defines are not metrics while they are in scope.
    struct Bracket
    {
        bool holdsTemplates = false;
        std::string_view defining{}; // comes into scope after its definition
        std::vector<std::string_view> names{}; // in scope until the end of the present argument
    };

    void define(Bracket &bracket, std::string_view name)
    {
        bracket.names.push_back(name);
        m_defined.insert(name);
    }

    void endArgument(bool closes)
    {
        if (m_brackets.size() < 2)
            return;
        Bracket &bracket = m_brackets.back();
        for (const std::string_view name : std::exchange(bracket.names, {}))
            m_defined.erase(m_defined.find(name));
        if (bracket.holdsTemplates) {
            define(m_brackets[m_brackets.size() - 2], std::exchange(bracket.defining, {}));
            m_isAfterOperand = false;
        }
        if (closes)
            m_brackets.pop_back();
    }

    void skipTo(std::string_view token)
    {
        while (m_at < m_tokens.size() && m_tokens[m_at] != token)
            ++m_at;
    }

    void readBraces()
    {
        if (m_selectors.empty() || m_selectors.back().name != m_at - 1)
            m_selectors.emplace_back();
        m_selectors.back().open = m_at;
        skipTo("}");
        m_selectors.back().close = m_at;
    }

    void readTemplateHead()
    {
        m_brackets.back().defining = m_tokens[m_at];
        for (const std::size_t end = m_tokens.closerOf(m_at + 1); m_at < end;)
            define(m_brackets.back(), m_tokens[++m_at]);
    }

    /// False if the name is not a keyword here. Some, such as `default`, are metrics where an operand is expected.
    bool readKeyword()
    {
        using Words = std::set<std::string_view>;
        static const Words withList{"by", "without", "on", "ignoring", "group_left", "group_right"};
        static const Words fills{"fill", "fill_left", "fill_right"};
        static const Words operators{"and", "or", "unless", "atan2", "bool", "offset"};
        static const Words infixes{"bitand", "bitor", "bitxor", "default", "if", "ifnot", "limit"};
        static const Words suffixes{"keep_metric_names", "anchored", "smoothed"};
        const std::string word = lowered(m_tokens[m_at]);
        if (withList.contains(word) || (fills.contains(word) && m_tokens[m_at + 1] == "(")) {
            m_at = std::max(m_at, m_tokens.closerOf(m_at + 1));
            return true;
        }
        const bool isPrefix = word == "prefix" && m_tokens[m_at + 1].find_first_of("\"'`") == 0;
        if (isPrefix || operators.contains(word) || (m_isAfterOperand && infixes.contains(word))) {
            m_isAfterOperand = false;
            return true;
        }
        return m_isAfterOperand && suffixes.contains(word);
    }

    void readName()
    {
        if (m_brackets.back().holdsTemplates && m_brackets.back().defining.empty())
            return readTemplateHead();
        if (readKeyword())
            return;
        const std::string_view name = m_tokens[m_at];
        const std::string word = lowered(name), next = lowered(m_tokens[m_at + 1]);
        const bool isCall = next == "(" || next == "by" || next == "without";
        if (!isCall && word != "inf" && word != "nan" && !m_defined.contains(name))
            m_selectors.push_back({m_at});
        m_isAfterOperand = true;
    }

    const PromQlTokens &m_tokens;
    std::size_t m_at = 0;
    bool m_isAfterOperand = false;
    std::vector<Bracket> m_brackets = std::vector<Bracket>(1); // the first stands for the whole query
    std::multiset<std::string_view> m_defined;
    std::vector<PromQlSelector> m_selectors;
};

} // namespace

std::vector<PromQlSelector> selectorsOf(const PromQlTokens &tokens)
{
    return SelectorScanner(tokens).scan();
}

} // namespace mdash
