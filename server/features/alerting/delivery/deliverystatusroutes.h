#pragma once

#include "features/alerting/delivery/deliverytotals.h"
#include "features/alerting/delivery/notificationhistory.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/alerting/delivery-status. The response names contact points but no rules or labels, so it is the same for everyone who may read
/// contact points.
class DeliveryStatusRoutes
{
public:
    explicit DeliveryStatusRoutes(Database &database) : m_totals(database), m_history(database) {}
    void declare(Router &router);

private:
    Result<Response> status(const Request &request, const Principal &caller);

    DeliveryTotals m_totals;
    NotificationHistory m_history;
};

} // namespace mdash
