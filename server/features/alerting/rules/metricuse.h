#pragma once

#include "features/alerting/rules/alertrule.h"
#include "panels/queries/promqlselectors.h"

namespace mdash {

/// A selector of a PromQL expression, and what the expression makes of its absence.
struct MetricUse
{
    std::string name; // empty if the selector has none
    std::string pattern; // of `__name__=~`; otherwise empty
    bool isTestedForAbsence = false; // by absent(), or with a constant after `or`
    bool mayFireIfAbsent = false; // for that reason, after `unless`, or because `or` puts other series in its place
    std::optional<std::size_t> alternative{}; // equal for the selectors that an `or` joins

    [[nodiscard]] bool mayRead(const std::string &metric) const;
};

/// Empty if it has no fixed name.
[[nodiscard]] std::string_view metricNameOf(const PromQlTokens &tokens, const PromQlSelector &selector);
/// Scans @p expression without validating it.
[[nodiscard]] std::vector<MetricUse> metricUsesOf(std::string_view expression);
/// Empty if the model of @p query has no `expr`.
[[nodiscard]] std::vector<MetricUse> metricUsesOf(const AlertQuery &query);

} // namespace mdash
