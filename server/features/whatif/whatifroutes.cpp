#include "features/whatif/whatifroutes.h"

#include "api/describedjson.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/sourcereports/healthrounds.h"
#include "features/whatif/outagesimulation.h"
#include "platform/cluster/nodesstore.h"
#include "platform/crypto/random.h"
#include "platform/work/continuation.h"

using namespace Qt::StringLiterals;

namespace mdash {

void WhatIfRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/alerting/simulate", Access::to("cluster:read"), 0, handler(this, &WhatIfRoutes::simulate)});
    router.add({Method::Post, "/api/alerting/integrations/:uid/test", Access::to("alert.notifications:write"), 1_KiB,
                handler(this, &WhatIfRoutes::testFromEachNode)});
}

Result<Response> WhatIfRoutes::simulate(const Request &request, const Principal &)
{
    return simulateOutage(m_database, evaluationModeOf(*m_node.settings), request.queryAll("down")).map([](const AlertOutage &outage) {
        return Response::json(jsonOf(outage));
    });
}

Reply WhatIfRoutes::testFromEachNode(const Request &request, const Principal &caller)
{
    constexpr std::chrono::seconds patience(20); // a test message has 15 s
    const QString uid = request.param("uid"), round = randomUid();
    auto document = m_configs.document(caller.orgId);
    if (document && !document->integration(uid).second)
        return Result<Response>(fail(ErrorCode::NotFound, u"no contact point has an integration with uid \"%1\""_s.arg(uid.left(190))));
    const auto cluster = document.and_then([this](const auto &) { return NodesStore(m_database).state(); });
    if (!cluster)
        return Result<Response>(tl::unexpected(cluster.error()));
    std::map<QString, QString> nodes{{m_node.nodeId, m_node.name()}};
    for (const ClusterNode &node : cluster->nodes) {
        if (node.isLive())
            nodes.insert_or_assign(node.id, node.name);
    }
    const auto report = m_rounds.begin(round, nodes, patience);
    if (const auto asked = publishHealthEvent(m_database, receiverCheckTopic, {round, QString::number(caller.orgId.value), uid}); !asked)
        return Result<Response>(tl::unexpected(asked.error()));
    return thenOn(m_node.workers.executor(), report,
                  [](const SourceHealthReport &whole) { return Result<Response>(Response::json(jsonOf(whole))); });
}

} // namespace mdash
