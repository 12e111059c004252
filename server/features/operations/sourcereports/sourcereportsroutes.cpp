#include "features/operations/sourcereports/sourcereportsroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "features/operations/sourcereports/sourceusage.h"

namespace mdash {

void SourceReportsRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/datasources/uid/:uid/health/nodes", Access::to("datasources:write"), 0,
                [this](const Request &r, const Principal &c) { return healthByNode(r, c); }},
               OnCopy::Never);
    router.add(
        {Method::Get, "/api/datasources/uid/:uid/usage", Access::to("datasources:delete"), 0, handler(this, &SourceReportsRoutes::usage)});
}

Reply SourceReportsRoutes::healthByNode(const Request &request, const Principal &caller)
{
    const QString uid = request.param("uid");
    TRY(m_sources.byUid(caller.orgId, uid));
    return m_replies.healthOfAll({.kind = ClusterRequest::Kind::SourceHealth,
                                  .orgId = caller.orgId.value,
                                  .subject = uid,
                                  .showsFailureReasons = caller.isServerAdmin,
                                  .sessionId = forwardedSessionOf(caller).value});
}

Result<Response> SourceReportsRoutes::usage(const Request &request, const Principal &caller)
{
    const auto source = TRY(m_sources.byUid(caller.orgId, request.param("uid")));
    SourceUsageStore store(m_database);
    const std::vector<DataSource> all = TRY(m_sources.list(caller.orgId));
    SourceUsage found = TRY(usageOfSource(store, caller.orgId, source, all));
    auto targets = ReferenceTargets::one(caller.orgId, Referent::DataSource, source.id.value, {source.uid, source.name});
    targets.objects[Referent::DashboardData] = TRY(store.dashboardsById(caller.orgId, found.dashboards));
    DependantsReport others = TRY(m_references.dependantsOf(caller, targets));
    found.uses = std::move(others.uses);
    return Response::json(jsonOf(found));
}

} // namespace mdash
