#include "features/alerting/received/receivedalertsroutes.h"

#include "base/try.h"
#include "features/alerting/received/postedalerts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void ReceivedAlertsRoutes::declare(Router &router)
{
    router.add({Method::Post, "/api/alertmanager/grafana/api/v2/alerts", Access::to("alert.instances:create"), Effect::writesUnrecorded(),
                bodyLimit, handler(this, &ReceivedAlertsRoutes::post)},
               OnCopy::PostedAlerts);
}

Result<Response> ReceivedAlertsRoutes::post(const Request &request, const Principal &caller)
{
    if (caller.isWithoutSession(caller.userId) && !caller.validFor)
        m_onPassword(caller.login);
    return receive(request, caller.orgId, ReceivedAlertsService::Address::Default);
}

Result<Response> ReceivedAlertsRoutes::receive(const Request &request, OrgId orgId, ReceivedAlertsService::Address address)
{
    const auto body = TRY(request.json());
    const PostedAlerts posted = readPostedAlerts(body.root());
    if (!posted.alerts.empty()) {
        TRY(m_service.receive(orgId, posted.alerts, address));
        m_onReceived();
    }
    if (!posted.problem.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    userText("alerts.withReceivedCount", u"%1 (alerts received: %2)"_s, posted.problem, posted.alerts.size()));
    return Response::message("alerts received");
}

} // namespace mdash
