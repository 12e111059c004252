#pragma once

#include "features/datasources/datasourcesroutes.h"
#include "features/secrets/secretsfeature.h"

namespace mdash {

struct DataSourcesNode
{
    explicit DataSourcesNode(NodeBase &) {}
    void forget() { settings.clear(); }

    DataSourceSettingsCache settings;
};

struct DataSourcesWorker
{
    using Needs = Uses<DataSourcesNode, SecretsWorker>;
    DataSourcesWorker(WorkerBase &worker, Needs needs)
        : store(worker.database), service(worker.database, store, needs.get<SecretsWorker>().box, needs.get<DataSourcesNode>().settings),
          routes(service)
    {}
    void declare(Router &router) { routes.declare(router); }

    DataSourcesStore store;
    DataSourcesService service;
    DataSourcesRoutes routes;
};

} // namespace mdash
