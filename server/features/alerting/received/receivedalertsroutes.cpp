#include "features/alerting/received/receivedalertsroutes.h"

#include "features/alerting/received/postedalerts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void ReceivedAlertsRoutes::declare(Router &router)
{
    router.add({Method::Post, "/api/alertmanager/grafana/api/v2/alerts", Access::to("alert.instances:create"), bodyLimit,
                handler(this, &ReceivedAlertsRoutes::post)});
}

Result<Response> ReceivedAlertsRoutes::post(const Request &request, const Principal &caller)
{
    return receive(request, caller.orgId, ReceivedAlertsService::Address::Usual);
}

Result<Response> ReceivedAlertsRoutes::receive(const Request &request, OrgId orgId, ReceivedAlertsService::Address address)
{
    const auto body = request.json();
    if (!body)
        return tl::unexpected(body.error());
    const PostedAlerts posted = readPostedAlerts(body->root());
    if (!posted.alerts.empty()) {
        if (const auto done = m_service.receive(orgId, posted.alerts, address); !done)
            return tl::unexpected(done.error());
        m_onReceived();
    }
    if (!posted.problem.isEmpty())
        return fail(ErrorCode::InvalidInput, u"%1 (alerts received: %2)"_s.arg(posted.problem, QString::number(posted.alerts.size())));
    return Response::message("alerts received");
}

} // namespace mdash
