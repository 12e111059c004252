#include "features/alerting/rules/metricuse.h"

#include "base/asciitext.h"
#include "base/json.h"
#include "features/alerting/routing/notificationconfig.h"

namespace mdash {
namespace {

/// The value of `__name__` in the matchers of @p selector, if it has the operator `=` or, with @p isPattern, `=~`. Also `{"name"}`. Empty
/// if it has escape sequences.
std::string_view nameMatcherOf(const PromQlTokens &tokens, const PromQlSelector &selector, bool isPattern)
{
    const auto startsMatcher = [&](std::size_t at) { return at == selector.open + 1 || tokens[at - 1] == ","; };
    const auto followsName = [&](std::size_t at) { return tokens[at - 1] == "=" && tokens[at - 2] == "__name__" && startsMatcher(at - 2); };
    for (std::size_t at = selector.open + 1; at < selector.close; ++at) {
        const std::string_view text = tokens[at];
        const bool isName = isPattern ? tokens[at - 1] == "~" && followsName(at - 1) : startsMatcher(at) || followsName(at);
        const bool isPlainString = text.size() >= 2 && text.find_first_of("\"'`") == 0 && text.find('\\') == std::string_view::npos;
        if (isName && isPlainString && (at + 1 == selector.close || tokens[at + 1] == ","))
            return text.substr(1, text.size() - 2);
    }
    return {};
}

/// The whole expression, or what a pair of round brackets holds.
struct PromQlScope
{
    std::size_t parent = 0;
    bool isOfAbsent = false, hasConstant = false, hasComparison = false;
    std::size_t lastOr = 0, firstUnless = 0; // token indexes; 0: none
};

/// Returns the scopes, and sets the index of each token's scope in @p scopeOfToken.
std::vector<PromQlScope> promQlScopesOf(const PromQlTokens &tokens, std::vector<std::size_t> &scopeOfToken)
{
    std::vector<PromQlScope> scopes(1);
    bool isInMatchers = false;
    for (std::size_t at = 0, current = 0; at < tokens.size(); ++at) {
        scopeOfToken.push_back(current);
        const std::string word = lowered(tokens[at]);
        PromQlScope &scope = scopes[current];
        isInMatchers = word == "{" || (isInMatchers && word != "}");
        if (isInMatchers)
            continue;
        const bool isCall = tokens[at + 1] == "(";
        scope.hasConstant |= isCall && scope.lastOr > 0 && word == "vector";
        scope.hasComparison |= scope.lastOr == 0 && word.find_first_of("<>=") == 0;
        if (word == "or" || word == "default") {
            scope.lastOr = at;
            scope.hasConstant |= word == "default"; // of MetricsQL
        } else if (word == "unless" && scope.firstUnless == 0) {
            scope.firstUnless = at;
        } else if (word == ")") {
            current = scope.parent;
        } else if (word == "(") {
            scopes.push_back({std::exchange(current, scopes.size()), tokens[at - 1].starts_with("absent")});
        }
    }
    return scopes;
}

} // namespace

std::string_view metricNameOf(const PromQlTokens &tokens, const PromQlSelector &selector)
{
    return selector.name ? tokens[*selector.name] : nameMatcherOf(tokens, selector, false);
}

bool MetricUse::mayRead(const std::string &metric) const
{
    if (!name.empty() || pattern.empty())
        return name.empty() || name == metric;
    return matches(createMatcher("__name__", LabelMatcher::Operator::Matches, pattern), {{"__name__", metric}});
}

std::vector<MetricUse> metricUsesOf(std::string_view expression)
{
    constexpr std::size_t maxDepth = 100;
    const PromQlTokens tokens(expression);
    std::vector<std::size_t> scopeOfToken;
    const std::vector<PromQlScope> scopes = promQlScopesOf(tokens, scopeOfToken);
    std::vector<MetricUse> uses;
    for (const PromQlSelector &selector : selectorsOf(tokens)) {
        MetricUse &use = uses.emplace_back();
        use.name = metricNameOf(tokens, selector);
        use.pattern = nameMatcherOf(tokens, selector, true);
        const std::size_t at = selector.name.value_or(selector.open);
        for (std::size_t index = scopeOfToken[at], depth = 0; depth < maxDepth; index = scopes[index].parent, ++depth) {
            const PromQlScope &scope = scopes[index];
            const bool isReplaced = at < scope.lastOr, joinsConditions = index == 0 && scope.hasComparison;
            use.isTestedForAbsence |= scope.isOfAbsent || (isReplaced && scope.hasConstant);
            use.mayFireIfAbsent |=
                use.isTestedForAbsence || (isReplaced && !joinsConditions) || (scope.firstUnless > 0 && at > scope.firstUnless);
            if (scope.lastOr > 0)
                use.alternative = index;
            if (index == 0)
                break;
        }
    }
    return uses;
}

std::vector<MetricUse> metricUsesOf(const AlertQuery &query)
{
    const auto model = JsonDocument::parse(query.model);
    return model ? metricUsesOf(model->root()["expr"].string()) : std::vector<MetricUse>();
}

} // namespace mdash
