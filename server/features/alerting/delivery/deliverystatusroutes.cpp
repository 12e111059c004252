#include "features/alerting/delivery/deliverystatusroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"

namespace mdash {

void DeliveryStatusRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/alerting/delivery-status", Access::to("alert.notifications:read"), 0,
                handler(this, &DeliveryStatusRoutes::status)},
               OnCopy::Never);
}

Result<Response> DeliveryStatusRoutes::status(const Request &request, const Principal &caller)
{
    auto status = TRY(m_totals.of(caller.orgId, !request.queryBoolean("brief")));
    if (status.problems() > 0) {
        const auto errors = TRY(m_history.lastErrors(caller.orgId, caller.isServerAdmin));
        for (ReceiverDeliveryStatus &receiver : status.receivers)
            receiver.lastError = errors.value(receiver.name);
    }
    return Response::json(jsonOf(status));
}

} // namespace mdash
