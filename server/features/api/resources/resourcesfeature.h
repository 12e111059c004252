#pragma once

#include "features/resources/resourcewatches.h"
#include "platform/cluster/jobs.h"
#include "platform/feature/workerbase.h"

namespace mdash {

class EventBus;
class Router;
struct ContentNode;
struct ContentWorker;
struct DashboardsWorker;
struct FoldersWorker;
struct PermissionsWorker;
struct PlaylistsWorker;
struct ResourcesWorker;
struct SearchWorker;
struct SessionsNode;
struct TrashWorker;

struct ResourcesNode
{
    using Worker = ResourcesWorker;
    explicit ResourcesNode(NodeBase &node) : m_health(node.health) {}
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void follow(EventBus &bus);
    void attach(PostTo<Worker> post);
    void tick();
    void stop() { watches.attach({}); }
    void forget() { watches.expireAll(); }

    ResourceWatches watches;

private:
    const HealthService &m_health;
};

struct ResourcesWorker
{
    using Needs = Uses<ResourcesNode, SessionsNode, ContentNode, ContentWorker, PermissionsWorker, FoldersWorker, DashboardsWorker,
                       SearchWorker, PlaylistsWorker, TrashWorker>;
    ResourcesWorker(WorkerBase &worker, Needs needs);
    ~ResourcesWorker();
    void declare(Router &router);
    /// Fails with Unauthenticated once the watcher's session, token or role is no more.
    Result<bool> advance(ResourceWatch &watch);

private:
    struct Parts;
    const std::unique_ptr<Parts> m_parts;
};

} // namespace mdash
