#pragma once

#include "features/licence/licenceroutes.h"
#include "platform/cluster/eventbus.h"
#include "platform/cluster/mustmatch.h"
#include "platform/feature/partlist.h"
#include "platform/feature/workerbase.h"

#include <QDateTime>

#include <atomic>

namespace mdash {

struct LicenceWorker;

/// What a node believes of the licence, and the settings that may bring a new one. Thread-safe but for start() and tick(), which are the
/// main thread's.
class LicenceNode
{
public:
    using Worker = LicenceWorker;

    [[nodiscard]] static Result<void> check(const Settings &settings);
    explicit LicenceNode(NodeBase &node);
    void attach(PostTo<Worker> post) { m_post = std::move(post); }
    void follow(EventBus &bus);
    void start() { m_isStarted = true; }
    void stop() { m_isStarted = false; }
    /// Offers the cluster what `[enterprise]` names, at the start and whenever the file has changed, and looks at the licence when that is
    /// due.
    void tick();
    void report(JsonWriter &heartbeat) const;
    [[nodiscard]] std::vector<MustMatch> mustMatch() const;

    [[nodiscard]] const std::vector<VerifyingKey> &trustedKeys() const { return m_trusted; }
    [[nodiscard]] LicenceMemory &memory() { return m_memory; }
    [[nodiscard]] const QString &rootUrl() const { return m_rootUrl; }

private:
    // On a worker's thread:
    void look(Worker &worker);
    /// Fails with Unavailable to be called again.
    Result<void> offerAll(LicenceService &licences);
    Result<void> offer(LicenceService &licences, const QString &token, const QString &setting);

    NodeBase &m_node;
    const QString m_rootUrl, m_text, m_path;
    const bool m_isPathConfigured;
    const std::vector<VerifyingKey> m_trusted;
    LicenceMemory m_memory;
    bool m_isStarted = false;
    std::pair<QDateTime, qint64> m_seen; // last change and size of the file that was offered
    PostTo<Worker> m_post;
    std::atomic<bool> m_isOfferDue{true}, m_isLooking{false};
    std::atomic<int> m_ticksToLook{0};
};

struct LicenceWorker
{
    using Needs = Uses<LicenceNode>;
    LicenceWorker(WorkerBase &worker, Needs needs)
        : store(worker.database), usage(worker.database), nodes(worker.database),
          service(store, needs.get<LicenceNode>().memory(), needs.get<LicenceNode>().rootUrl(), needs.get<LicenceNode>().trustedKeys()),
          routes(service, usage, nodes, worker.node, needs.get<LicenceNode>().rootUrl())
    {}
    void declare(Router &router) { routes.declare(router); }
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    LicenceStore store;
    LicenceUsageStore usage;
    NodesStore nodes;
    LicenceService service;
    LicenceRoutes routes;
};

} // namespace mdash
