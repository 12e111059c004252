#pragma once

#include "features/datasources/queryhistory/queryhistoryroutes.h"
#include "platform/cluster/jobs.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct QueryHistoryWorker final : WorkerPart, HasJobs
{
    explicit QueryHistoryWorker(WorkerBase &worker) : store(worker.database), routes(store, worker.node.clock) {}
    void declare(Router &router) override { routes.declare(router); }
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &)
    {
        return {guardedJob(QStringLiteral("query-history"), std::chrono::hours(24),
                           [](Database &database) { return QueryHistoryStore(database).removeOld(Jobs::batchRows); })};
    }

    QueryHistoryStore store;
    QueryHistoryRoutes routes;
};

} // namespace mdash
