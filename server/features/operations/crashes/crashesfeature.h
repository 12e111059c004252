#pragma once

#include "features/operations/crashes/crashesstore.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"
#include "platform/work/knowncrashes.h"

#include <future>
#include <prometheus/counter.h>

namespace mdash {

class CrashesWorker;

/// Keeps the process's KnownCrashes in step with the data directory and the database, and warns of them.
class CrashesNode final : public NodePartWithWorker<CrashesWorker>
{
public:
    explicit CrashesNode(NodeBase &node);

    /// Reads what earlier runs have left, and has the next crash reported. Call once the node owns its data directory, before any work.
    void begin();

    [[nodiscard]] bool runsOnCopy() const override { return false; }
    void follow(EventBus &bus) override;
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    Result<void> start() override;
    void stop() override { m_isStarted = false; }
    void tick() override;
    void forget() override { m_isSyncDue = true; }

private:
    bool saveIfChanged();
    /// Any thread. The future is ready when the attempt has ended.
    std::future<void> syncIfDue();
    void warn();

    NodeBase &m_node;
    KnownCrashes &m_known = KnownCrashes::ofProcess();
    const QString m_dataDirectory;
    prometheus::Family<prometheus::Counter> &m_failures;
    PostTo<Worker> m_post;
    qint64 m_savedRevision = 0, m_triedRevision = 0; // of the file
    std::atomic<bool> m_isStarted{false}, m_isSyncDue{true}, m_isSyncing{false};
};

class CrashesWorker final : public WorkerPart
{
public:
    explicit CrashesWorker(WorkerBase &worker) : m_node(worker.node), m_store(worker.database) {}

    void declare(Router &router) override;
    /// Learns of the stored crashes, and stores the crashes and lifted refusals of this node that are missing.
    Result<void> sync();

private:
    Result<std::vector<Crash>> readStored();
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> lift(const Request &request, const Principal &caller);

    const NodeBase &m_node;
    KnownCrashes &m_known = KnownCrashes::ofProcess();
    CrashesStore m_store;
};

} // namespace mdash
