#include "features/resources/resourcesfeature.h"

#include "features/dashboards/dashboardsfeature.h"
#include "features/folders/foldersfeature.h"
#include "features/live/livecallersstore.h"
#include "features/playlists/playlistsfeature.h"
#include "features/resources/discoveryroutes.h"
#include "features/resources/resourcesroutes.h"
#include "features/resources/resourcewatch.h"
#include "features/resources/subresourcesroutes.h"
#include "features/search/searchfeature.h"
#include "features/sessions/sessionsfeature.h"
#include "features/trash/trashfeature.h"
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
    for (const QString &topic : {u"dashboard"_s, u"folder"_s, u"playlist"_s, u"resource"_s})
        bus.subscribe(topic, [this](const ReceivedEvent &) { watches.wake(); });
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
    Parts(WorkerBase &worker, Needs needs)
        : callers(worker.database), lifetimes(needs.get<SessionsNode>().lifetimes),
          reader(worker.database, needs.get<ContentWorker>().tree, needs.get<ContentNode>().catalogue,
                 needs.get<PermissionsWorker>().service),
          writer(worker.database, needs.get<ContentWorker>().tree, reader,
                 {needs.get<DashboardsWorker>().service, needs.get<FoldersWorker>().service, needs.get<PlaylistsWorker>().service,
                  worker.node.settings->duration(u"dashboards"_s, u"min_refresh_interval"_s)},
                 needs.get<TrashWorker>().list, needs.get<TrashWorker>().service),
          routes(reader, writer, needs.get<ResourcesNode>().watches),
          subresources(reader, needs.get<DashboardsWorker>().service, needs.get<FoldersWorker>().service, needs.get<SearchWorker>().service,
                       worker.node.subUrl())
    {}

    LiveCallersStore callers;
    SessionLifetimes lifetimes;
    ResourceReader reader;
    ResourceWriter writer;
    ResourcesRoutes routes;
    SubresourcesRoutes subresources;
};

ResourcesWorker::ResourcesWorker(WorkerBase &worker, Needs needs) : m_parts(std::make_unique<Parts>(worker, needs)) {}

ResourcesWorker::~ResourcesWorker() = default;

void ResourcesWorker::declare(Router &router)
{
    declareDiscovery(router);
    m_parts->routes.declare(router);
    m_parts->subresources.declare(router);
}

Result<bool> ResourcesWorker::advance(ResourceWatch &watch)
{
    const Principal &caller = watch.request.caller;
    LiveCallers asked;
    asked.add(caller);
    const auto living = m_parts->callers.living(asked, m_parts->lifetimes.absolute, m_parts->lifetimes.idle);
    if (!living)
        return tl::unexpected(living.error());
    if (!living->has(caller) || !living->hasRoleOf(caller))
        return fail(ErrorCode::Unauthenticated, u"the session, the token or the role has ended"_s);
    return watch.advance(m_parts->reader);
}

} // namespace mdash
