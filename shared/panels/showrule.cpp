#include "panels/showrule.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/regex.h"
#include "base/regexbudget.h"
#include "panels/variables/variablechoice.h"

namespace mdash {
namespace {

std::optional<bool> variableFits(const ShowRule::Test &test, const Scope &scope)
{
    static const std::vector<std::string> emptyText(1);
    const auto chosen = scope.find(test.variable);
    if (!chosen)
        return std::nullopt;
    if (chosen->all && (test.value == allChoice || lowered(test.value) == "all"))
        return true;
    const std::vector<std::string> &values = chosen->values.empty() ? emptyText : chosen->values;
    if (test.kind == ShowRule::Test::Kind::Equals)
        return std::ranges::find(values, test.value) != values.end();
    const auto pattern = Regex::compile(test.value);
    if (!pattern)
        return std::nullopt;
    RegexBudget watch(std::chrono::milliseconds(100)); // short, because a dashboard may have a rule for each panel
    const bool fits = std::ranges::any_of(values, [&pattern](const std::string &value) { return pattern->matches(value); });
    return watch.hasFailed() ? std::nullopt : std::optional(fits);
}

std::optional<bool> outcomeOfShowTest(const ShowRule::Test &test, const Scope &scope, Millis range, std::optional<bool> hasData)
{
    if (test.kind == ShowRule::Test::Kind::HasData)
        return hasData;
    if (test.kind != ShowRule::Test::Kind::RangeBelow)
        return variableFits(test, scope);
    const auto limit = parseDuration(test.value);
    return limit ? std::optional(range < *limit) : std::nullopt;
}

} // namespace

bool isShownBy(const ShowRule &rule, const Scope &scope, Millis range, std::optional<bool> hasData)
{
    int created = 0, held = 0;
    for (const ShowRule::Test &test : rule.tests) {
        if (const auto outcome = outcomeOfShowTest(test, scope, range, hasData)) {
            ++created;
            held += *outcome != test.isNegated ? 1 : 0;
        }
    }
    return created == 0 || (rule.needsAll ? held == created : held > 0) != rule.hides;
}

} // namespace mdash
