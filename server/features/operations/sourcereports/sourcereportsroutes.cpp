#include "features/operations/sourcereports/sourcereportsroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/datasources/datasources/datasourcesroutes.h"
#include "features/datasources/datasources/settingwarnings.h"
#include "features/datasources/queries/queriesroutes.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "features/operations/sourcereports/sourceusage.h"

using namespace Qt::StringLiterals;

namespace mdash {

void SourceReportsRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/datasources/uid/:uid/health/nodes", Access::to("datasources:write"), 0,
                [this](const Request &r, const Principal &c) { return healthByNode(r, c); }},
               OnCopy::Never);
    router.add({Method::Post, "/api/datasources/uid/:uid/test", Access::to("datasources:write"), Effect::reads(), 1_MiB,
                handler(this, &SourceReportsRoutes::testUnsaved)});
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

Reply SourceReportsRoutes::testUnsaved(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const DataSourceDraft draft = TRY(readSourceDraft(body.root()));
    const DataSource stored = TRY(m_sources.byUid(caller.orgId, request.param("uid")));
    const auto settings = TRY(m_sources.unsavedSettings(caller.orgId, stored, draft));
    DataSourceBackend *const backend = TRY(m_queries.backendOf(*settings));
    const UserTextList warnings = settingWarningsOf(draft.source.type, draft.source.jsonData);
    return whenFinished(backend->checkHealth(*forSession(settings, forwardedSessionOf(caller))),
                        [warnings, isServerAdmin = caller.isServerAdmin](const Result<UserText> &health) {
                            return healthAnswer(health, warnings, 200, isServerAdmin);
                        });
}

Result<Response> SourceReportsRoutes::usage(const Request &request, const Principal &caller)
{
    SourceUsageStore store(m_database);
    const std::vector<DataSource> all = TRY(m_sources.list(caller.orgId));
    const auto listed = std::ranges::find(all, request.param("uid"), &DataSource::uid);
    if (listed == all.end())
        return fail(ErrorCode::NotFound, userText("datasources.notFound", u"Data source not found"_s), u"datasources.notFound"_s);
    const DataSource &source = *listed;
    const QString newName = request.query("newName").value_or(QString());
    std::vector<DataSource> after = all;
    const auto changed = after.begin() + (listed - all.begin());
    changed->formerNames.push_back(source.name.toStdString());
    changed->name = newName;
    if (newName.isEmpty())
        after.erase(changed);
    SourceUsage found = TRY(usageOfSource(store, caller.orgId, source, all, after));
    if (!newName.isEmpty()) // all other kinds refer to its uid
        return Response::json(jsonOf(found));
    auto targets = ReferenceTargets::one(caller.orgId, Referent::DataSource, source.id.value, {source.uid, source.name});
    targets.objects[Referent::DashboardData] = TRY(store.dashboardsById(caller.orgId, found.dashboards));
    DependantsReport others = TRY(m_references.dependantsOf(caller, targets));
    std::ranges::move(others.uses, std::back_inserter(found.uses));
    return Response::json(jsonOf(found));
}

} // namespace mdash
