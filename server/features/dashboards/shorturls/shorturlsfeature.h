#pragma once

#include "features/dashboards/shorturls/shorturlsroutes.h"
#include "platform/cluster/jobs.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct ShortUrlsWorker final : WorkerPart, HasJobs
{
    explicit ShortUrlsWorker(WorkerBase &worker) : store(worker.database), routes(store, worker.node.rootUrl.toString()) {}
    void declare(Router &router) override { routes.declare(router); }
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &)
    {
        return {guardedJob(QStringLiteral("short-urls"), std::chrono::hours(24),
                           [](Database &database) { return ShortUrlsStore(database).removeUnused(Jobs::batchRows); })};
    }

    ShortUrlsStore store;
    ShortUrlsRoutes routes;
};

} // namespace mdash
