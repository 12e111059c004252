#pragma once

#include "features/alerting/routing/integrationsettings.h"

namespace mdash {

// Alertmanager's notification format, for receivers that were set up for it. Grafana uses the same group keys and alert order.

/// Whether the integration gets Alertmanager's body.
[[nodiscard]] bool hasAlertmanagerFormat(const IntegrationSettings &settings);

/// The group key in the system from which @p route was imported, such as `{}/{team="db"}:{alertname="Disk"}`. @p route is in the tree of @p
/// root or is a rule's own route. @p settings record which matchers were written as `match_re`.
[[nodiscard]] std::string alertmanagerGroupKey(const NotificationRoute &root, const NotificationRoute &route, Labels groupLabels,
                                               const IntegrationSettings &settings);

/// By `job`, then by `instance`, then by all labels.
[[nodiscard]] bool isBeforeInAlertmanager(const Labels &left, const Labels &right);

/// Converts our @p payload to the webhook body of version 4. Fields that Alertmanager lacks, such as `message`, are kept.
[[nodiscard]] std::string alertmanagerWebhookBody(const JsonValue &payload);

} // namespace mdash
