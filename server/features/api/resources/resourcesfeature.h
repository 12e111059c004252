#pragma once

#include "features/api/resources/resourcewatches.h"
#include "features/identity/people/versionvisibility.h"
#include "platform/cluster/jobs.h"
#include "platform/feature/workerbase.h"

namespace mdash {

class EventBus;
class Router;
struct AlertingWorker;
struct ContentNode;
struct ContentWorker;
struct DashboardsWorker;
struct FoldersWorker;
struct PermissionsWorker;
struct PlaylistsWorker;
struct QuotasWorker;
struct ResourcesWorker;
struct SearchWorker;
struct SessionsNode;
struct SessionsWorker;
struct TrashWorker;

struct ResourcesNode final : NodePartWithWorker<ResourcesWorker>, HasJobs
{
    explicit ResourcesNode(NodeBase &node) : m_health(node.health) {}
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void follow(EventBus &bus) override;
    void attach(PostTo<Worker> post) override;
    void tick() override;
    void stop() override { watches.attach({}); }
    void forget() override { watches.expireAll(); }

    ResourceWatches watches;

private:
    const HealthService &m_health;
};

struct ResourcesWorker final : WorkerPart
{
    using Dependencies = Uses<ResourcesNode, SessionsNode, SessionsWorker, ContentNode, ContentWorker, PermissionsWorker, FoldersWorker,
                              DashboardsWorker, SearchWorker, PlaylistsWorker, TrashWorker, QuotasWorker, AlertingWorker>;
    ResourcesWorker(WorkerBase &worker, Dependencies deps);
    ~ResourcesWorker() override;
    void declare(Router &router) override;
    /// Fails with Unauthenticated once the watcher's session, token or role no longer exists.
    Result<bool> advance(ResourceWatch &watch);

private:
    struct Parts;
    const std::unique_ptr<Parts> m_parts;
    const VersionVisibility m_visibility;
};

} // namespace mdash
