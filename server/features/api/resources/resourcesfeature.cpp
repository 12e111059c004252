#include "features/api/resources/resourcesfeature.h"

#include "base/try.h"
#include "features/alerting/alertingfeature.h"
#include "features/api/resources/alertingresource.h"
#include "features/api/resources/discoveryroutes.h"
#include "features/api/resources/resourcesroutes.h"
#include "features/api/resources/resourcewatch.h"
#include "features/api/resources/subresourcesroutes.h"
#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/dashboards/folders/foldersfeature.h"
#include "features/dashboards/playlists/playlistsfeature.h"
#include "features/dashboards/search/searchfeature.h"
#include "features/dashboards/trash/trashfeature.h"
#include "features/identity/sessions/sessionsfeature.h"
#include "features/identity/sessions/signedoutuser.h"
#include "features/operations/live/livecallersstore.h"
#include "platform/cluster/eventbus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::vector<PeriodicJob> ResourcesNode::jobs(NodeBase &)
{
    return {guardedJob(u"trash"_s, std::chrono::hours(24), [](Database &database) {
        const auto plus = [](qint64 rows) { return [rows](qint64 more) { return rows + more; }; };
        return ChangeLogStore(database)
            .prune(Jobs::batchRows)
            .and_then([&](qint64 rows) { return TrashStore(database).purge(Jobs::batchRows - rows).map(plus(rows)); })
            .and_then([&](qint64 rows) { return ResourcesStore::pruneMetadata(database, Jobs::batchRows - rows).map(plus(rows)); });
    })};
}

void ResourcesNode::follow(EventBus &bus)
{
    for (const QString &topic : {u"dashboard"_s, u"folder"_s, u"playlist"_s, u"resource"_s, u"session"_s, u"permission"_s})
        bus.subscribe(topic, [this](const ReceivedEvent &) { watches.wake(); });
    bus.subscribe(u"session"_s, [this](const ReceivedEvent &event) { watches.endWithoutSession(signedOutUser(event.payload)); });
}

void ResourcesNode::attach(PostTo<Worker> post)
{
    watches.attach([post = std::move(post)](std::function<void(const ResourceWatches::Advance &)> task) {
        return post([task = std::move(task)](Worker &worker) { task([&](ResourceWatch &watch) { return worker.advance(watch); }); });
    });
}

void ResourcesNode::tick()
{
    if (m_health.drainingFor() > Millis(0))
        watches.endAll();
    watches.tick();
}

struct ResourcesWorker::Parts
{
    Parts(WorkerBase &worker, Dependencies deps)
        : callers(worker.database), lifetimes(deps.get<SessionsNode>().lifetimes),
          authenticator(deps.get<SessionsWorker>().sessionAuthenticator),
          reader(worker.database, deps.get<ContentWorker>().tree, deps.get<ContentNode>().catalogue, deps.get<PermissionsWorker>().service),
          writer(worker.database, deps.get<ContentWorker>().tree, reader,
                 {deps.get<DashboardsWorker>().service, deps.get<FoldersWorker>().service, deps.get<PlaylistsWorker>().service,
                  worker.node.settings->duration(u"dashboards"_s, u"min_refresh_interval"_s)},
                 deps.get<TrashWorker>().list, deps.get<TrashWorker>().service),
          routes(reader, writer, deps.get<ResourcesNode>().watches),
          subresources(reader, deps.get<DashboardsWorker>().service, deps.get<FoldersWorker>().service, deps.get<SearchWorker>().service,
                       worker.node.subUrl()),
          alerting(deps.get<AlertingWorker>()), quotas(deps.get<QuotasWorker>().service)
    {}

    LiveCallersStore callers;
    SessionLifetimes lifetimes;
    const SessionAuthenticator &authenticator;
    ResourceReader reader;
    ResourceWriter writer;
    ResourcesRoutes routes;
    SubresourcesRoutes subresources;
    AlertingWorker &alerting;
    QuotasService &quotas;
};

ResourcesWorker::ResourcesWorker(WorkerBase &worker, Dependencies deps)
    : m_parts(std::make_unique<Parts>(worker, deps)), m_visibility(*worker.node.settings)
{}

ResourcesWorker::~ResourcesWorker() = default;

void ResourcesWorker::declare(Router &router)
{
    declareDiscovery(router, m_visibility);
    m_parts->routes.declare(router);
    m_parts->subresources.declare(router);
    declareAlertingResources(router, ruleKinds(m_parts->alerting, m_parts->quotas));
    declareAlertingResources(router, notificationKinds(m_parts->alerting));
}

Result<bool> ResourcesWorker::advance(ResourceWatch &watch)
{
    return watch.advance(m_parts->reader, [this, &caller = watch.request.caller]() -> Result<void> {
        LiveCallers requested;
        requested.add(caller);
        const auto live = TRY(m_parts->callers.living(requested, m_parts->lifetimes.absolute, m_parts->lifetimes.idle));
        if (!live.has(caller) || !live.hasRoleOf(caller))
            return fail(ErrorCode::Unauthenticated, u"the session, token or role is no longer valid"_s);
        if (!live.dueForRefresh.empty())
            static_cast<void>(m_parts->authenticator.external().refreshTokens(caller.sessionId));
        return {};
    });
}

} // namespace mdash
