#pragma once

#include "features/datasources/queries/queriesfeature.h"
#include "features/identity/references/referencesfeature.h"
#include "features/operations/sourcereports/sourcereportsroutes.h"

namespace mdash {

struct SourceReportsWorker final : WorkerPart
{
    using Dependencies = Uses<ReferencesWorker, ClusterRpc, QueriesNode, DataSourcesWorker, QueriesWorker>;
    SourceReportsWorker(WorkerBase &worker, Dependencies deps)
        : queries(deps.get<QueriesWorker>().service), loads(deps.get<QueriesNode>().counters().bySource),
          routes(worker, deps.get<DataSourcesWorker>().service, queries, deps.get<ClusterRpc>(), deps.get<ReferencesWorker>().references)
    {}
    void declare(Router &router) override { routes.declare(router); }
    /// Runs the health check of a data source.
    void handle(const ClusterRequest &rpcRequest, const RespondCallback &respond);

    QueryService &queries;
    SourceLoads &loads;
    SourceReportsRoutes routes;
};

using SourceReportsNode = ClusterRpcHandler<SourceReportsWorker, ClusterRequest::Kind::SourceHealth>;

} // namespace mdash
