#pragma once

#include "features/views/panels/panelsfeature.h"
#include "features/views/snapshots/snapshotsroutes.h"
#include "platform/secrets/secretsfeature.h"

namespace mdash {

struct SnapshotsWorker final : WorkerPart, HasJobs
{
    using Dependencies = Uses<PanelsNode, SecretsWorker, ContentRightsWorker, PanelsWorker>;
    SnapshotsWorker(WorkerBase &worker, Dependencies deps)
        : service(worker.database, deps.get<ContentRightsWorker>().service, deps.get<SecretsWorker>().box,
                  worker.node.settings->boolean(QStringLiteral("snapshots"), QStringLiteral("enabled"))),
          routes(service, deps.get<PanelsWorker>().service, deps.get<PanelsNode>().models, worker.node.rootUrl.toString())
    {}
    void declare(Router &router) override { routes.declare(router); }
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &)
    {
        return {guardedJob(QStringLiteral("snapshots"), std::chrono::hours(1),
                           [](Database &database) { return SnapshotsStore(database).removeExpired(Jobs::batchRows); })};
    }
    void declareReferences(References &references) override;

    SnapshotsService service;
    SnapshotsRoutes routes;
};

} // namespace mdash
