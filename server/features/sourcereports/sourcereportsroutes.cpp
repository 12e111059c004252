#include "features/sourcereports/sourcereportsroutes.h"

#include "api/describedjson.h"
#include "features/sourcereports/healthrounds.h"
#include "features/sourcereports/sourceusage.h"
#include "platform/cluster/nodesstore.h"
#include "platform/crypto/random.h"

namespace mdash {

void SourceReportsRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/datasources/uid/:uid/health/nodes", Access::to("datasources:write"), 0,
                [this](const Request &r, const Principal &c) { return healthByNode(r, c); }});
    router.add(
        {Method::Get, "/api/datasources/uid/:uid/usage", Access::to("datasources:delete"), 0, handler(this, &SourceReportsRoutes::usage)});
}

Reply SourceReportsRoutes::healthByNode(const Request &request, const Principal &caller)
{
    const QString uid = request.param("uid"), round = randomUid();
    const auto cluster = m_sources.byUid(caller.orgId, uid).and_then([this](const DataSource &) { return NodesStore(m_database).state(); });
    if (!cluster)
        return Result<Response>(tl::unexpected(cluster.error()));
    std::map<QString, QString> nodes{{m_node.nodeId, m_node.name()}};
    for (const ClusterNode &node : cluster->nodes) {
        if (node.isLive())
            nodes.insert_or_assign(node.id, node.name);
    }
    const auto report = m_rounds.begin(round, nodes);
    if (const auto asked = publishHealthEvent(m_database, sourceCheckTopic, {round, QString::number(caller.orgId.value), uid}); !asked)
        return Result<Response>(tl::unexpected(asked.error()));
    return thenOn(m_node.workers.executor(), report,
                  [](const SourceHealthReport &whole) { return Result<Response>(Response::json(jsonOf(whole))); });
}

Result<Response> SourceReportsRoutes::usage(const Request &request, const Principal &caller)
{
    const auto source = m_sources.byUid(caller.orgId, request.param("uid"));
    if (!source)
        return tl::unexpected(source.error());
    SourceUsageStore store(m_database);
    return m_sources.list(caller.orgId)
        .and_then([&](const std::vector<DataSource> &all) { return usageOfSource(store, caller.orgId, *source, all); })
        .map([](const SourceUsage &found) { return Response::json(jsonOf(found)); });
}

} // namespace mdash
