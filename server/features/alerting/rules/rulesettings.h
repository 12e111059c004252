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

} // namespace mdash
