#include "features/whatif/whatifroutes.h"

#include "api/describedjson.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/whatif/outagesimulation.h"

using namespace Qt::StringLiterals;

namespace mdash {

void WhatIfRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/alerting/simulate", Access::to("cluster:read"), 0, handler(this, &WhatIfRoutes::simulate)});
    const Access writes = Access::to("alert.notifications:write");
    router.add({Method::Post, "/api/alerting/integrations/:uid/test", writes, 1_KiB,
                [this](const Request &r, const Principal &c) { return tryFromEachNode(NodeQuestion::Kind::ReceiverTest, r, c); }});
    router.add({Method::Get, "/api/alerting/integrations/:uid/reach", writes, 0,
                [this](const Request &r, const Principal &c) { return tryFromEachNode(NodeQuestion::Kind::ReceiverReach, r, c); }});
}

Result<Response> WhatIfRoutes::simulate(const Request &request, const Principal &)
{
    return simulateOutage(m_database, evaluationModeOf(*m_node.settings), request.queryAll("down")).map([](const AlertOutage &outage) {
        return Response::json(jsonOf(outage));
    });
}

Reply WhatIfRoutes::tryFromEachNode(NodeQuestion::Kind kind, const Request &request, const Principal &caller)
{
    const QString uid = request.param("uid");
    auto document = m_configs.document(caller.orgId);
    if (!document)
        return Result<Response>(tl::unexpected(document.error()));
    if (!document->integration(uid).second)
        return Result<Response>(fail(ErrorCode::NotFound, u"no contact point has an integration with uid \"%1\""_s.arg(uid.left(190))));
    return m_replies.healthOfAll({.kind = kind, .orgId = caller.orgId.value, .subject = uid, .showsFailureReasons = caller.isServerAdmin});
}

} // namespace mdash
