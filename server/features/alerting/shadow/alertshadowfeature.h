#pragma once

#include "features/alerting/import/alertimportfeature.h"
#include "features/alerting/received/receivedalertsfeature.h"
#include "features/alerting/trial/alerttrialroutes.h"

namespace mdash {

struct AlertTrialWorker
{
    using Needs = Uses<AlertImportWorker, ReceivedAlertsWorker>;
    AlertTrialWorker(WorkerBase &worker, Needs needs)
        : service(needs.get<AlertImportWorker>().means, needs.get<AlertImportWorker>().service, needs.get<ReceivedAlertsWorker>().service),
          routes(service, needs.get<ReceivedAlertsWorker>().routes, worker.node.rootUrl)
    {}
    void declare(Router &router) { routes.declare(router); }

    AlertTrialService service;
    AlertTrialRoutes routes;
};

} // namespace mdash
