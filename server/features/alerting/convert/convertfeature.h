#pragma once

#include "features/alerting/convert/convertroutes.h"
#include "features/alerting/import/alertimportfeature.h"

namespace mdash {

struct ConvertWorker final : WorkerPart
{
    using Dependencies = Uses<AlertImportWorker>;
    ConvertWorker(WorkerBase &worker, Dependencies deps)
        : service(deps.get<AlertImportWorker>().deps), routes(service, *worker.node.settings)
    {}
    void declare(Router &router) override { routes.declare(router); }

    ConvertService service;
    ConvertRoutes routes;
};

} // namespace mdash
