#pragma once

#include "features/dashboards/dashboardsfeature.h"
#include "features/frontend/frontendsessionroutes.h"
#include "features/frontend/frontendsettingsroutes.h"
#include "features/frontend/pluginsroutes.h"
#include "features/frontend/webpagesroutes.h"
#include "features/licence/licencefeature.h"
#include "features/selfmetrics/selfmetricsfeature.h"

namespace mdash {

struct FrontendNode
{
    explicit FrontendNode(NodeBase &) {}
    /// Fails for a home page that is none of this server.
    [[nodiscard]] static Result<void> check(const Settings &settings);
    void declare(DirectRoutes &routes) { declareWebFiles(routes, webFiles()); }
};

struct FrontendWorker
{
    using Needs = Uses<PermissionsWorker, PreferencesWorker, DashboardsWorker, DataSourcesWorker, LicenceWorker, QueriesWorker,
                       SelfMetricsWorker>; // the last one adds a kind of data source
    FrontendWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);

    FrontendSessionRoutes sessionRoutes;
    FrontendSettingsRoutes settingsRoutes;
    PluginsRoutes pluginsRoutes;
    WebPagesRoutes pagesRoutes;
};

} // namespace mdash
