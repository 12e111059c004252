#pragma once

#include "features/licence/licenceroutes.h"
#include "platform/feature/partlist.h"
#include "platform/feature/workerbase.h"

#include <QDateTime>

#include <atomic>

namespace mdash {

/// What a node last read of the licence, and the settings that may bring a new one. Thread-safe but for start() and tick(), which are the
/// main thread's.
class LicenceNode
{
public:
    explicit LicenceNode(NodeBase &node);
    void start() { m_isStarted = true; }
    void stop() { m_isStarted = false; }
    /// Offers the cluster what `[enterprise]` names, at the start and whenever the file has changed.
    void tick();

    [[nodiscard]] LicenceMemory &memory() { return m_memory; }
    [[nodiscard]] const QString &rootUrl() const { return m_rootUrl; }

private:
    /// On a worker's thread. Fails with Unavailable to be called again.
    Result<void> offerAll();
    Result<void> offer(LicenceService &licences, const QString &token, const QString &setting);

    NodeBase &m_node;
    const QString m_rootUrl, m_text, m_path;
    const bool m_isPathConfigured;
    LicenceMemory m_memory;
    bool m_isStarted = false;
    std::pair<QDateTime, qint64> m_seen; // last change and size of the file that was offered
    std::atomic<bool> m_isDue{true};
};

struct LicenceWorker
{
    using Needs = Uses<LicenceNode>;
    LicenceWorker(WorkerBase &worker, Needs needs)
        : store(worker.database), service(store, needs.get<LicenceNode>().memory(), needs.get<LicenceNode>().rootUrl()),
          routes(service, needs.get<LicenceNode>().rootUrl())
    {}
    void declare(Router &router) { routes.declare(router); }

    LicenceStore store;
    LicenceService service;
    LicenceRoutes routes;
};

} // namespace mdash
