#pragma once

#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// A rule label with this prefix gives the value of the label that follows it, for alerts in which that expands to nothing.
inline constexpr char externalLabelPrefix[] = "__external_";

// A Prometheus rule is stored and exchanged in the form that Grafana converts it to: an instant query and, for an alerting rule, two fixed
// expressions. Every API client preserves that form. The expressions are never run.

enum class RuleKind {
    Grafana, // queries, expressions and a condition
    Prometheus, // one instant query; each returned series is an alert or a recorded sample
};

inline constexpr char prometheusQueryRefId[] = "query";

/// A rule whose fixed expressions were edited is a Grafana rule.
[[nodiscard]] RuleKind kindOf(const AlertRule &rule);

/// Sets the steps and the condition of @p rule. Its `record` setting must already be set if it has one. The query gets no data source.
void setPrometheusQuery(AlertRule &rule, const QString &expression, std::chrono::seconds offset);

/// Whether the rule's results have exactly the labels that Prometheus gives them. Without this setting, `prometheusLabels`, alerts also
/// have `grafana_folder` and `__name__`.
[[nodiscard]] bool hasPrometheusLabels(const AlertRule &rule);
void setPrometheusLabels(AlertRule &rule);

} // namespace mdash
