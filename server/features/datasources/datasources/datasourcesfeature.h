#pragma once

#include "features/datasources/datasources/datasourcesroutes.h"
#include "platform/secrets/secretsfeature.h"

namespace mdash {

struct DataSourcesNode final : NodePart
{
    explicit DataSourcesNode(NodeBase &) {}
    void forget() override { settings.clear(); }

    DataSourceSettingsCache settings;
};

struct DataSourcesWorker final : WorkerPart
{
    using Dependencies = Uses<DataSourcesNode, SecretsWorker>;
    DataSourcesWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database), service(worker.database, store, deps.get<SecretsWorker>().box, deps.get<DataSourcesNode>().settings),
          routes(service)
    {}
    void declare(Router &router) override { routes.declare(router); }
    void declareReferences(References &references) override;

    DataSourcesStore store;
    DataSourcesService service;
    DataSourcesRoutes routes;
};

} // namespace mdash
