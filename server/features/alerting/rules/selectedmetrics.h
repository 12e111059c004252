#pragma once

#include "features/alerting/rules/alertrule.h"

#include <set>

namespace mdash {

/// The metric in which Prometheus lists pending and firing alerts.
inline constexpr char alertsMetric[] = "ALERTS";
/// Whether that metric is written for the rules that query a data source with these options.
[[nodiscard]] bool writesAlertsSeries(std::string_view jsonData);

/// The metrics that a query can read.
struct SelectedMetrics
{
    std::set<std::string> names;
    bool hasUnnamed = false; // a selector without a fixed metric name, such as {job="a"}, or a query in another language
    std::set<Millis> offsets{}; // by which a selector may look back: each positive `offset`, and their sums, as subqueries add them up

    [[nodiscard]] bool isEmpty() const { return names.empty() && !hasUnnamed; }
};

/// Scans a PromQL expression without validating it. An unknown word counts as a metric.
[[nodiscard]] SelectedMetrics selectedMetricsOf(std::string_view expression);
/// Of all queries of @p rule.
[[nodiscard]] SelectedMetrics selectedMetricsOf(const AlertRule &rule);

} // namespace mdash
