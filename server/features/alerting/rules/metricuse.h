#pragma once

#include "features/alerting/rules/alertrule.h"
#include "panels/queries/promqlselectors.h"

namespace mdash {

/// A selector of a PromQL expression, and what the expression makes of its absence.
struct MetricUse
{
    /// One of the operands of a chain of `or`.
    struct Branch
    {
        std::size_t chain, position, count;
    };

    std::string name; // empty if the selector has none
    std::string pattern; // of `__name__=~`; otherwise empty
    bool isTestedForAbsence = false; // by absent(), or with a constant after `or`
    bool mayFireIfAbsent = false; // for that reason, after `unless`, or because `or` puts other series in its place
    bool isNeeded = true; // false after `unless`, and for a fixed time with `@`
    Millis lookBack{0}; // the age of the oldest sample that it reads
    std::vector<Branch> branches{}; // from the outside in

    [[nodiscard]] bool mayRead(const std::string &metric) const;
};

/// How far PromQL looks back for the sample of a selector without a range.
constexpr Millis promQlLookBack = std::chrono::minutes(5);

/// Empty if it has no fixed name.
[[nodiscard]] std::string_view metricNameOf(const PromQlTokens &tokens, const PromQlSelector &selector);
/// Scans @p expression without validating it.
[[nodiscard]] std::vector<MetricUse> metricUsesOf(std::string_view expression);
/// Empty if the model of @p query has no `expr`.
[[nodiscard]] std::vector<MetricUse> metricUsesOf(const AlertQuery &query);
/// Those of @p uses, which belong to one expression, whose absence leaves it without a result. Empty if it can have one.
[[nodiscard]] std::vector<const MetricUse *> blockingUses(const std::vector<MetricUse> &uses,
                                                          const std::function<bool(const MetricUse &)> &isAbsent);

} // namespace mdash
