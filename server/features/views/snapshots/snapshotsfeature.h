#pragma once

#include "features/panels/panelsfeature.h"
#include "features/secrets/secretsfeature.h"
#include "features/snapshots/snapshotsroutes.h"

namespace mdash {

struct SnapshotsWorker
{
    using Needs = Uses<PanelsNode, SecretsWorker, ContentRightsWorker, PanelsWorker>;
    SnapshotsWorker(WorkerBase &worker, Needs needs)
        : service(worker.database, needs.get<ContentRightsWorker>().service, needs.get<SecretsWorker>().box,
                  worker.node.settings->boolean(QStringLiteral("snapshots"), QStringLiteral("enabled"))),
          routes(service, needs.get<PanelsWorker>().service, needs.get<PanelsNode>().models, worker.node.rootUrl.toString())
    {}
    void declare(Router &router) { routes.declare(router); }
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &)
    {
        return {guardedJob(QStringLiteral("snapshots"), std::chrono::hours(1),
                           [](Database &database) { return SnapshotsStore(database).removeExpired(Jobs::batchRows); })};
    }

    SnapshotsService service;
    SnapshotsRoutes routes;
};

} // namespace mdash
