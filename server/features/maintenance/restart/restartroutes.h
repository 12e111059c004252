#pragma once

#include "api/restartplan.h"
#include "platform/cluster/clusterstate.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

class ClusterRpc;

/// Plans and starts the restart of one node or of all. One per worker.
class RestartRoutes
{
public:
    RestartRoutes(WorkerBase &worker, ClusterRpc &rpc) : m_database(worker.database), m_worker(worker.worker), m_rpc(rpc) {}
    void declare(Router &router);

private:
    using UsePlan = std::function<Result<Response>(const ClusterState &, const RestartPlan &)>;

    /// Asks the nodes for their checks. @p use runs on this worker.
    Reply afterPlan(const Request &request, UsePlan use);
    Reply plan(const Request &request, const Principal &caller);
    Reply start(const Request &request, const Principal &caller);

    Database &m_database;
    Worker &m_worker;
    ClusterRpc &m_rpc;
};

} // namespace mdash
