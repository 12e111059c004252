#pragma once

#include <QString>

#include <string_view>

namespace mdash {

/// The rule uid and the name of the alerts about the cluster's own problems. They belong to the server administrators, so an organisation's
/// silences, inhibit rules and external Alertmanagers do not apply to them, except a silence that names them.
inline constexpr QLatin1StringView clusterRuleUid("(cluster)");
inline constexpr std::string_view clusterAlertName = "MetricsDashboardAtRisk";

} // namespace mdash
