#pragma once

#include "features/alerting/routing/integrationsettings.h"

namespace mdash {

// What Alertmanager sends, for receivers that were set up for it. Grafana runs the same code for its group keys and its order of alerts.

/// Whether the integration is a webhook that gets Alertmanager's body.
[[nodiscard]] bool hasAlertmanagerFormat(const IntegrationSettings &settings);

/// `{}/{team="db"}:{alertname="Disk"}`, as the system from which @p route was imported names the group. @p route is one of @p root's tree,
/// or a rule's own. @p settings say which matchers were written as `match_re`.
[[nodiscard]] std::string alertmanagerGroupKey(const NotificationRoute &root, const NotificationRoute &route, Labels groupLabels,
                                               const IntegrationSettings &settings);

/// By `job`, then by `instance`, then by all labels.
[[nodiscard]] bool isBeforeInAlertmanager(const Labels &left, const Labels &right);

/// The webhook body of version 4, made of our own @p payload. Fields that Alertmanager lacks, such as `message`, stay.
[[nodiscard]] std::string alertmanagerWebhookBody(const JsonValue &payload);

} // namespace mdash
