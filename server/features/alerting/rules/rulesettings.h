#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// A rule that writes its result as a new metric and has no alerts.
struct RuleRecording
{
    std::string metric;
    std::string from; // refId
    std::string targetUid; // of a data source; empty: `[recording_rules] default_datasource_uid`, else the one that the rule asks
};

/// What AlertRule::otherSettings say, by the names of the API.
struct RuleSettings
{
    /// Who is told instead of whom the policies name: `notification_settings`, or the list `notification_routes` of such objects, which
    /// may be empty. What they leave open is as at the root policy.
    std::optional<std::vector<NotificationPolicy>> routes;
    std::optional<RuleRecording> recording; // `record`
    qint64 missingEvaluations = 2; // `missing_series_evals_to_resolve`
    std::string alertName; // `alert_name`: the label alertname where it is not the title, as several Prometheus rules share one
};

/// Fails with InvalidInput that names the member.
[[nodiscard]] Result<RuleSettings> settingsOf(const AlertRule &rule);

} // namespace mdash
