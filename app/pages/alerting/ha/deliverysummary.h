#pragma once

#include "api/alerting/deliverystatus.h"
#include "client/clusterclient.h"
#include "widgets/page.h"

namespace mdash::console {

/// Fetches and formats the server's delivery totals for the Notifications and Contact points pages.

/// Object name and badge filter of the Notifications page that shows overdue and failed notifications.
inline const QString problemsObject = QStringLiteral("problems");
/// Followed by a contact point name, shows only the problems of that contact point.
inline const QString problemsOfPrefix = QStringLiteral("problems:");

enum class DeliveryScope { Undelivered, WithHistory };
void fetchDeliveryStatus(ClusterClient &client, QObject *context, DeliveryScope scope,
                         std::function<void(const Result<DeliveryStatus> &)> done);

/// For example "2 notifications pending, 0 failed". The cell has the worst state of the counts.
[[nodiscard]] Cell undeliveredCell(const ReceiverDeliveryStatus &counts);
/// Shows @p status in @p banner. The banner is never Ok if the status could not be fetched.
void showDeliverySummary(Banner &banner, const Result<DeliveryStatus> &status, const QString &more);
/// @p count is the number that the badge shows. @p status determines its state.
[[nodiscard]] Badge deliveryBadge(const DeliveryStatus &status, qint64 count, const QString &filter);

} // namespace mdash::console
