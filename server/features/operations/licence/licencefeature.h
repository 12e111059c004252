#pragma once

#include "features/operations/licence/licenceroutes.h"
#include "platform/cluster/eventbus.h"
#include "platform/feature/partlist.h"
#include "platform/feature/workerbase.h"

#include <QDateTime>

#include <atomic>

namespace mdash {

struct LicenceWorker;

/// A node's view of the licence, and the settings that may provide a new one. Thread-safe, except that start() and tick() run on the main
/// thread.
class LicenceNode final : public NodePartWithWorker<LicenceWorker>, public ChecksSettings
{
public:
    [[nodiscard]] static Result<void> check(const Settings &settings);
    explicit LicenceNode(NodeBase &node);
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    void follow(EventBus &bus) override;
    Result<void> start() override
    {
        m_isStarted = true;
        return {};
    }
    void stop() override { m_isStarted = false; }
    /// Offers the licence from `[enterprise]` to the cluster, at startup and whenever the file changes. Also polls the licence when that is
    /// due.
    void tick() override;
    [[nodiscard]] bool runsOnCopy() const override { return false; }
    void report(JsonWriter &heartbeat) const override;

    [[nodiscard]] const std::vector<VerifyingKey> &trustedKeys() const { return m_trusted; }
    [[nodiscard]] LicenceCache &cache() { return m_cache; }
    [[nodiscard]] const QString &rootUrl() const { return m_rootUrl; }

private:
    // These run on a worker thread:
    void checkLicence(Worker &worker);
    /// Fails with Unavailable to request a retry.
    Result<void> installConfigured(LicenceService &licences);
    Result<void> installIfNewer(LicenceService &licences, const QString &token, const QString &setting);

    NodeBase &m_node;
    const QString m_rootUrl, m_text, m_path;
    const bool m_isPathConfigured;
    const std::vector<VerifyingKey> m_trusted;
    LicenceCache m_cache;
    bool m_isStarted = false;
    std::pair<QDateTime, qint64> m_seen; // modification time and size of the offered file
    PostTo<Worker> m_post;
    std::atomic<bool> m_isInstallDue{true}, m_isPolling{false};
    std::atomic<int> m_ticksUntilCheck{0};
};

struct LicenceWorker final : WorkerPart, HasJobs
{
    using Dependencies = Uses<LicenceNode>;
    LicenceWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database), usage(worker.database), nodes(worker.database),
          service(store, deps.get<LicenceNode>().cache(), deps.get<LicenceNode>().rootUrl(), deps.get<LicenceNode>().trustedKeys()),
          routes(service, usage, nodes, worker.node, deps.get<LicenceNode>().rootUrl())
    {}
    void declare(Router &router) override { routes.declare(router); }
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void declareReferences(References &references) override;

    LicenceStore store;
    LicenceUsageStore usage;
    NodesStore nodes;
    LicenceService service;
    LicenceRoutes routes;
};

} // namespace mdash
