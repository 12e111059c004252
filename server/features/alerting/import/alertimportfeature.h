#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/import/alertimportroutes.h"
#include "features/alerting/rules/metriccheck.h"
#include "features/datasources/queries/queriesfeature.h"

namespace mdash {

struct AlertImportWorker final : WorkerPart
{
    using Dependencies = Uses<AlertingWorker, FoldersWorker, DataSourcesWorker, QueriesWorker>;
    AlertImportWorker(WorkerBase &worker, Dependencies dependencies)
        : deps{worker.database,
               dependencies.get<AlertingWorker>().configs,
               dependencies.get<AlertingWorker>().notifications,
               dependencies.get<AlertingWorker>().rules,
               dependencies.get<AlertingWorker>().groups,
               dependencies.get<FoldersWorker>().service,
               dependencies.get<DataSourcesWorker>().service,
               worker.node.settings->duration(QStringLiteral("unified_alerting"), QStringLiteral("min_interval")),
               MetricCheck::isOn(*worker.node.settings) ? &dependencies.get<QueriesWorker>().service : nullptr}
    {}
    void declare(Router &router) override { routes.declare(router); }

    const ImportDependencies deps;
    AlertImportService service{deps};
    AlertImportRoutes routes{service};
};

} // namespace mdash
