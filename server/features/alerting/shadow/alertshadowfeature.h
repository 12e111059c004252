#pragma once

#include "features/alerting/import/alertimportfeature.h"
#include "features/alerting/received/receivedalertsfeature.h"
#include "features/alerting/shadow/alertshadowroutes.h"

namespace mdash {

struct AlertShadowWorker final : WorkerPart
{
    using Dependencies = Uses<AlertImportWorker, ReceivedAlertsWorker>;
    AlertShadowWorker(WorkerBase &worker, Dependencies deps)
        : service(deps.get<AlertImportWorker>().deps, deps.get<AlertImportWorker>().service, deps.get<ReceivedAlertsWorker>().service),
          routes(service, deps.get<ReceivedAlertsWorker>().routes, worker.node.rootUrl)
    {}
    void declare(Router &router) override { routes.declare(router); }

    AlertShadowService service;
    AlertShadowRoutes routes;
};

} // namespace mdash
