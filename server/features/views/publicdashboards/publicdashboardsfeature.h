#pragma once

#include "features/views/panels/panelsfeature.h"
#include "features/views/publicdashboards/publicdashboardsroutes.h"
#include "features/views/publicdashboards/visitorsroutes.h"
#include "platform/secrets/secretsfeature.h"

namespace mdash {

struct PublicDashboardsWorker final : WorkerPart
{
    using Dependencies = Uses<SecretsWorker, ContentRightsWorker, PanelsWorker>;
    PublicDashboardsWorker(WorkerBase &worker, Dependencies deps)
        : service(worker.database, deps.get<ContentRightsWorker>().service, deps.get<SecretsWorker>().box,
                  worker.node.settings->boolean(QStringLiteral("public_dashboards"), QStringLiteral("enabled")) &&
                      worker.node.settings->boolean(QStringLiteral("feature_toggles"), QStringLiteral("publicDashboards"))),
          routes(service), visitors(worker.database, service, deps.get<PanelsWorker>().service)
    {}
    void declare(Router &router) override
    {
        routes.declare(router);
        visitors.declare(router);
    }
    void declareReferences(References &references) override;

    PublicDashboardsService service;
    PublicDashboardsRoutes routes;
    VisitorsRoutes visitors;
};

struct PublicDashboardsNode final : NodePartWithWorker<PublicDashboardsWorker>
{
    explicit PublicDashboardsNode(NodeBase &) {}
    void attach(PostTo<PublicDashboardsWorker> post) override
    {
        post([](PublicDashboardsWorker &worker) { worker.visitors.storeGuessedSources(); });
    }
};

} // namespace mdash
