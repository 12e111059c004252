#pragma once

#include "features/content/contentfeature.h"
#include "features/dashboards/dashboardsroutes.h"
#include "features/permissions/permissionsfeature.h"
#include "features/preferences/preferencesfeature.h"
#include "platform/cluster/jobs.h"

namespace mdash {

class EventBus;

struct DashboardsNode
{
    explicit DashboardsNode(NodeBase &node);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void follow(EventBus &bus);
    void forget();

    DashboardMemory memory;
    const std::string home; // JSON shown to those who chose none
};

struct DashboardsWorker
{
    using Needs = Uses<DashboardsNode, QuotasWorker, PermissionsWorker, PreferencesWorker, ContentWorker>;
    DashboardsWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router) { routes.declare(router); }

    DashboardsService service;
    DashboardImport importer;
    DashboardsRoutes routes;
};

} // namespace mdash
