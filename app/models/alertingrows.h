#pragma once

#include "api/alerting/alerthistory.h"
#include "api/alerting/alertingshards.h"
#include "api/alerting/deliverystatus.h"
#include "api/cluster.h"
#include "models/keyedmodel.h"

namespace mdash::console {

using AlertLabels = std::map<std::string, std::string>;

/// Formats labels as `host=web-3, team=db`, omitting those that start with two underscores.
[[nodiscard]] QString alertLabelsText(const AlertLabels &labels);
/// Returns the display text for a state reason, such as `MissingSeries`.
[[nodiscard]] QString alertReasonText(const QString &reason);
/// The state cell of a rule, alert or silence. A reason, as in `Normal (MissingSeries)`, is shown unless it repeats the state. The most
/// severe state sorts first.
[[nodiscard]] Cell alertStateCell(const QString &state);
[[nodiscard]] Cell alertCountCell(qint64 count);
[[nodiscard]] Cell alertTimeCell(qint64 epochMs);

/// One row per node, with its share of rule evaluation and its delivery counts. Numbers without source data are shown as unknown.
[[nodiscard]] std::vector<Column> evaluatorColumns();
[[nodiscard]] std::vector<Row> evaluatorRows(const ClusterReport &cluster, const std::optional<AlertShardsResponse> &shards,
                                             const std::optional<DeliveryStatus> &delivery);

/// One row per rule group, with the node that stores its states.
[[nodiscard]] std::vector<Column> ownerColumns();
[[nodiscard]] std::vector<Row> ownerRows(const AlertShardsResponse &shards, qint64 now);

/// The delivery status of a notification, worded the same on all pages.
[[nodiscard]] Cell deliveryStatusCell(const NotificationEntry &message);
[[nodiscard]] Cell notificationKindCell(const QString &kind);
/// Shows the attempt's outcome, with its error on a second line.
[[nodiscard]] Cell attemptCell(const NotificationAttempt &attempt, int number);
/// The titles of the notification's rules. If it has no rules, as with a test notification, its own title.
[[nodiscard]] QString notifiedRulesText(const NotificationEntry &message);
/// The integration's name, or its UID if the node reports no name.
[[nodiscard]] QString integrationText(const NotificationEntry &message);

/// Returns a text such as "1 failed, 2 overdue", omitting zero counts.
[[nodiscard]] QString deliveryProblemsText(qint64 failed, qint64 overdue);

/// Rows are keyed by the notification's idempotency key.
[[nodiscard]] std::vector<Column> notificationColumns();
[[nodiscard]] std::vector<Row> notificationRows(const std::vector<NotificationEntry> &messages);

} // namespace mdash::console
