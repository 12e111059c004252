#pragma once

#include "features/dashboards/content/contentfeature.h"
#include "features/dashboards/dashboards/dashboardsroutes.h"
#include "features/identity/permissions/permissionsfeature.h"
#include "features/identity/preferences/preferencesfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

class EventBus;

struct DashboardsNode final : NodePart, HasJobs
{
    explicit DashboardsNode(NodeBase &node);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void follow(EventBus &bus) override;
    void forget() override;

    DashboardMemory memory;
    const std::string home; // JSON for users who have not chosen a home dashboard
};

struct DashboardsWorker final : WorkerPart
{
    using Dependencies = Uses<DashboardsNode, QuotasWorker, PermissionsWorker, PreferencesWorker, ContentWorker>;
    DashboardsWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { routes.declare(router); }

    DashboardsService service;
    DashboardImport importer;
    DashboardsRoutes routes;
};

} // namespace mdash
