#pragma once

#include "api/alerting/alertmanagerresponses.h"
#include "api/alerting/alertnotifiers.h"
#include "api/alerting/deliverystatus.h"
#include "widgets/factlist.h"

namespace mdash::console {

/// The server's data on all contact points.
struct ContactPointReport
{
    std::vector<ListedNotifier> notifiers;
    std::vector<ListedContactPoint> points;
    std::vector<ListedDeliveries> deliveries;
    DeliveryStatus totals;
};

/// Returns the row key of the integration at @p position. A contact point without integrations also has one row.
[[nodiscard]] QString integrationRowKey(const ListedContactPoint &point, std::size_t position);
/// Returns "Email", or "Webhook 2" if there are several webhooks. This matches the name that the server uses in notifications.
[[nodiscard]] QString integrationLabel(const ContactPointReport &report, const ListedContactPoint &point, std::size_t position);

[[nodiscard]] bool hasDeliveryProblems(const ContactPointReport &report, const ListedContactPoint &point);
[[nodiscard]] std::vector<Column> integrationColumns();
[[nodiscard]] std::vector<Row> integrationRows(const ContactPointReport &report);
[[nodiscard]] std::vector<Fact> contactPointFacts(const ContactPointReport &report, const ListedContactPoint &point);

} // namespace mdash::console
