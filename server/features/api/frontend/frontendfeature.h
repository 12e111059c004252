#pragma once

#include "features/api/frontend/frontendsessionroutes.h"
#include "features/api/frontend/frontendsettingsroutes.h"
#include "features/api/frontend/pluginsroutes.h"
#include "features/api/frontend/webpagesroutes.h"
#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/operations/licence/licencefeature.h"
#include "features/operations/selfmetrics/selfmetricsfeature.h"
#include "features/signin/login/loginfeature.h"

namespace mdash {

struct FrontendNode final : NodePart, ChecksSettings
{
    explicit FrontendNode(NodeBase &) {}
    /// Fails if the home page is not on this server.
    [[nodiscard]] static Result<void> check(const Settings &settings);
    void declare(DirectRoutes &routes) override { declareWebFiles(routes, webFiles()); }
};

struct FrontendWorker final : WorkerPart
{
    using Dependencies =
        Uses<ExternalSignInWorker, PermissionsWorker, PreferencesWorker, DashboardsWorker, DataSourcesWorker, LicenceWorker, QueriesWorker,
             SelfMetricsWorker>; // SelfMetricsWorker adds a data source type
    FrontendWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

    FrontendSessionRoutes sessionRoutes;
    FrontendSettingsRoutes settingsRoutes;
    PluginsRoutes pluginsRoutes;
    WebPagesRoutes pagesRoutes;
};

} // namespace mdash
