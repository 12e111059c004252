#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// A rule that writes its result as a new metric and has no alerts.
struct RuleRecording
{
    std::string metric;
    std::string from; // refId
    std::string targetUid; // a data source; empty: `[recording_rules] default_datasource_uid`, or else the one that the rule queries
};

/// The parsed AlertRule::otherSettings, with the names of the API.
struct RuleSettings
{
    /// Routes that override the policy tree: `notification_settings`, or `notification_routes`, a possibly empty list of such objects.
    /// Unset fields are inherited from the root policy.
    std::optional<std::vector<NotificationPolicy>> routes;
    std::optional<RuleRecording> recording; // `record`
    qint64 missingEvaluations = 2; // `missing_series_evals_to_resolve`
    std::string alertName; // `alert_name`: the alertname label if it differs from the title; Prometheus rules can share one
};

/// Fails with InvalidInput that names the field.
[[nodiscard]] Result<RuleSettings> settingsOf(const AlertRule &rule);

/// `notification_settings.policy` is stored under this name, and as the label that routes the alerts.
inline constexpr std::string_view chosenTreeField = "notification_policy";
/// The named policy tree that @p rule has chosen, or empty.
[[nodiscard]] QString chosenTreeOf(const AlertRule &rule);
/// Removes the choice, but not the label.
void forgetChosenTree(AlertRule &rule);
/// Without the label that stands for the chosen tree.
[[nodiscard]] Labels writtenLabelsOf(const AlertRule &rule);

} // namespace mdash
