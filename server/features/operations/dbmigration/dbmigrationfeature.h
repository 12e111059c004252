#pragma once

#include "features/operations/dbmigration/dbmigrationroutes.h"
#include "platform/feature/workerbase.h"

#include <atomic>
#include <thread>

namespace mdash {

/// Runs a migration that was requested through the API, on its own thread. Thread-safe.
class DbMigrationNode final : public NodePart
{
public:
    explicit DbMigrationNode(NodeBase &) {}
    ~DbMigrationNode() override { stop(); }
    /// Aborts a migration that has not switched over yet.
    void stop() override;
    void run(const DbMigrationRequest &request, const StoredDbMigration &started);

private:
    std::mutex m_mutex;
    std::thread m_thread; // guarded by m_mutex
    std::atomic<bool> m_isStopping{false};
};

struct DbMigrationWorker final : WorkerPart
{
    using Dependencies = Uses<DbMigrationNode>;
    DbMigrationWorker(WorkerBase &worker, Dependencies deps)
        : routes(worker, std::bind_front(&DbMigrationNode::run, &deps.get<DbMigrationNode>()))
    {}
    void declare(Router &router) override { routes.declare(router); }

    DbMigrationRoutes routes;
};

} // namespace mdash
