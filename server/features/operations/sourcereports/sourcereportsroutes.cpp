#include "features/sourcereports/sourcereportsroutes.h"

#include "api/describedjson.h"
#include "features/sourcereports/sourceusage.h"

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
    const QString uid = request.param("uid");
    if (const auto source = m_sources.byUid(caller.orgId, uid); !source)
        return Result<Response>(tl::unexpected(source.error()));
    return m_replies.healthOfAll({.kind = NodeQuestion::Kind::SourceHealth,
                                  .orgId = caller.orgId.value,
                                  .subject = uid,
                                  .showsFailureReasons = caller.isServerAdmin});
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
