#include "features/alerting/rules/metricuse.h"

#include "api/codec/bodyreader.h"
#include "base/asciitext.h"
#include "base/duration.h"
#include "base/json.h"
#include "features/alerting/routing/notificationconfig.h"
#include "features/datasources/queries/prometheus/promtarget.h"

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
    std::size_t lastOr = 0, firstUnless = 0, end = 0; // token indexes; 0: none
    std::vector<std::size_t> ors{}, unlesses{};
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
            scope.ors.push_back(scope.lastOr = at);
            scope.hasConstant |= word == "default"; // of MetricsQL
        } else if (word == "unless") {
            scope.unlesses.push_back(at);
            scope.firstUnless = scope.unlesses.front();
        } else if (word == ")") {
            scope.end = at;
            current = scope.parent;
        } else if (word == "(") {
            scopes.push_back({std::exchange(current, scopes.size()), tokens[at - 1].starts_with("absent")});
        }
    }
    return scopes;
}

/// Adds the range and the offset that follow the token @p last. Returns whether there is a range.
bool addTimeModifiers(MetricUse &use, const PromQlTokens &tokens, std::size_t last)
{
    const auto lengthAt = [&](std::size_t at) {
        return parseDuration(tokens[at].substr(0, tokens[at].find(':'))).value_or(promQlLookBack);
    };
    std::size_t at = last + 1;
    const bool hasRange = tokens[at] == "[";
    if (hasRange) {
        use.lookBack += lengthAt(at + 1);
        while (at < tokens.size() && tokens[at++] != "]") {
        }
    }
    if (lowered(tokens[at]) == "offset" && tokens[at + 1] != "-") {
        use.lookBack += lengthAt(at + 1);
        at += 2;
    }
    use.isNeeded &= tokens[at] != "@";
    return hasRange;
}

void addPlaceInScope(MetricUse &use, std::size_t at, const PromQlScope &scope, std::size_t scopeIndex)
{
    const auto branchOf = [&](std::size_t token) {
        return static_cast<std::size_t>(std::ranges::lower_bound(scope.ors, token) - scope.ors.begin());
    };
    if (const auto next = std::ranges::lower_bound(scope.unlesses, at); next != scope.unlesses.begin())
        use.isNeeded &= branchOf(*std::prev(next)) != branchOf(at);
    if (!scope.ors.empty())
        use.branches.insert(use.branches.begin(), {scopeIndex, branchOf(at), scope.ors.size() + 1});
}

using MetricUses = std::vector<const MetricUse *>;

/// All of @p absent lie in the same branches up to @p depth.
MetricUses blockingUsesAt(const MetricUses &absent, std::size_t depth)
{
    MetricUses blocking;
    std::map<std::size_t, std::map<std::size_t, MetricUses>> chains;
    for (const MetricUse *use : absent)
        (use->branches.size() == depth ? blocking : chains[use->branches[depth].chain][use->branches[depth].position]).push_back(use);
    for (const auto &[chain, branches] : chains) {
        MetricUses ofChain;
        std::size_t blocked = 0;
        for (const auto &[position, uses] : branches) {
            const MetricUses ofBranch = blockingUsesAt(uses, depth + 1);
            ofChain.insert(ofChain.end(), ofBranch.begin(), ofBranch.end());
            blocked += ofBranch.empty() ? 0 : 1;
        }
        if (blocked == branches.begin()->second.front()->branches[depth].count)
            blocking.insert(blocking.end(), ofChain.begin(), ofChain.end());
    }
    return blocking;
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
        if (!addTimeModifiers(use, tokens, selector.hasBraces() ? selector.close : at))
            use.lookBack += promQlLookBack;
        for (std::size_t index = scopeOfToken[at], depth = 0; depth < maxDepth; index = scopes[index].parent, ++depth) {
            const PromQlScope &scope = scopes[index];
            const bool isReplaced = at < scope.lastOr, joinsConditions = index == 0 && scope.hasComparison;
            use.isTestedForAbsence |= scope.isOfAbsent || (isReplaced && scope.hasConstant);
            use.mayFireIfAbsent |=
                use.isTestedForAbsence || (isReplaced && !joinsConditions) || (scope.firstUnless > 0 && at > scope.firstUnless);
            addPlaceInScope(use, at, scope, index);
            if (index == 0)
                break;
            addTimeModifiers(use, tokens, scope.end); // of a subquery
        }
    }
    return uses;
}

std::vector<MetricUse> metricUsesOf(const AlertQuery &query)
{
    const auto model = JsonDocument::parse(query.model);
    if (!model)
        return {};
    const Millis step = std::max(Millis(QByteArrayView(model->root()["intervalMs"].json()).toInt()), promQlLookBack);
    const TimeRange range{TimePoint() - query.from, TimePoint() - query.to};
    std::vector<MetricUse> uses = metricUsesOf(replacePromMacros(model->root()["expr"].string(), range, step, step));
    const bool isInstant = asBoolean(model->root()["instant"]).value_or(false) && !asBoolean(model->root()["range"]).value_or(false);
    for (MetricUse &use : uses)
        use.lookBack += isInstant ? query.to : query.from;
    return uses;
}

std::vector<const MetricUse *> blockingUses(const std::vector<MetricUse> &uses, const std::function<bool(const MetricUse &)> &isAbsent)
{
    MetricUses absent;
    for (const MetricUse &use : uses) {
        if (isAbsent(use))
            absent.push_back(&use);
    }
    return blockingUsesAt(absent, 0);
}

} // namespace mdash
