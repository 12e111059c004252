#pragma once

#include "features/annotations/annotationsroutes.h"
#include "features/contentrights/contentrightsfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

struct AnnotationsWorker
{
    using Needs = Uses<ContentRightsWorker>;
    AnnotationsWorker(WorkerBase &worker, Needs needs)
        : service(worker.database, needs.get<ContentRightsWorker>().service, worker.node.clock), routes(service)
    {}
    void declare(Router &router) { routes.declare(router); }
    [[nodiscard]] static Result<void> check(const Settings &settings);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    AnnotationsService service;
    AnnotationsRoutes routes;
};

} // namespace mdash
