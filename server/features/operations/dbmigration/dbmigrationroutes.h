#pragma once

#include "features/move/moveorder.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/admin/database: which one it is, and moving it.
class MoveRoutes
{
public:
    /// Returns at once.
    using Run = std::function<void(const MoveOrder &, const StoredMove &)>;

    MoveRoutes(WorkerBase &worker, Run run) : m_node(worker.node), m_database(worker.database), m_run(std::move(run)) {}
    void declare(Router &router);

private:
    Result<Response> show(const Request &, const Principal &);
    Result<Response> begin(const Request &request, const Principal &caller);
    Result<Response> cancel(const Request &, const Principal &caller);
    [[nodiscard]] bool allowsMove() const;

    const NodeBase &m_node;
    Database &m_database;
    Run m_run;
};

} // namespace mdash
