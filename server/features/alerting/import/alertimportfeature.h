#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/import/alertimportroutes.h"
#include "features/datasources/datasourcesfeature.h"

namespace mdash {

struct AlertImportWorker
{
    using Needs = Uses<AlertingWorker, FoldersWorker, DataSourcesWorker>;
    AlertImportWorker(WorkerBase &worker, Needs needs)
        : means{worker.database,
                needs.get<AlertingWorker>().configs,
                needs.get<AlertingWorker>().notifications,
                needs.get<AlertingWorker>().rules,
                needs.get<AlertingWorker>().groups,
                needs.get<FoldersWorker>().service,
                needs.get<DataSourcesWorker>().service,
                worker.node.settings->duration(QStringLiteral("unified_alerting"), QStringLiteral("min_interval"))}
    {}
    void declare(Router &router)
    {
        routes.declare(router);
        contactPointExports.declare(router);
    }

    const ImportMeans means;
    AlertImportService service{means};
    AlertImportRoutes routes{service};
    ContactPointExportRoutes contactPointExports{means.configs};
};

} // namespace mdash
