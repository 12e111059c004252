#pragma once

#include "features/dashboards/annotations/annotationsroutes.h"
#include "features/dashboards/contentrights/contentrightsfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

struct AnnotationsWorker final : WorkerPart, ChecksSettings, HasJobs
{
    using Dependencies = Uses<ContentRightsWorker>;
    AnnotationsWorker(WorkerBase &worker, Dependencies deps)
        : service(worker.database, deps.get<ContentRightsWorker>().service, worker.node.clock), routes(service)
    {}
    void declare(Router &router) override { routes.declare(router); }
    [[nodiscard]] static Result<void> check(const Settings &settings);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    AnnotationsService service;
    AnnotationsRoutes routes;
};

} // namespace mdash
