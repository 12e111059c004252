#pragma once

#include "features/panels/panelsfeature.h"
#include "features/publicdashboards/publicdashboardsroutes.h"
#include "features/publicdashboards/visitorsroutes.h"
#include "features/secrets/secretsfeature.h"

namespace mdash {

struct PublicDashboardsWorker
{
    using Needs = Uses<SecretsWorker, ContentRightsWorker, PanelsWorker>;
    PublicDashboardsWorker(WorkerBase &worker, Needs needs)
        : service(worker.database, needs.get<ContentRightsWorker>().service, needs.get<SecretsWorker>().box,
                  worker.node.settings->boolean(QStringLiteral("public_dashboards"), QStringLiteral("enabled"))),
          routes(service), visitors(service, needs.get<PanelsWorker>().service)
    {}
    void declare(Router &router)
    {
        routes.declare(router);
        visitors.declare(router);
    }

    PublicDashboardsService service;
    PublicDashboardsRoutes routes;
    VisitorsRoutes visitors;
};

} // namespace mdash
