#pragma once

#include "features/queries/queriesfeature.h"
#include "features/sourcereports/sourcereportsroutes.h"

namespace mdash {

struct SourceReportsWorker
{
    using Needs = Uses<NodeRounds, QueriesNode, DataSourcesWorker, QueriesWorker>;
    SourceReportsWorker(WorkerBase &worker, Needs needs)
        : queries(needs.get<QueriesWorker>().service), loads(needs.get<QueriesNode>().counters().bySource),
          routes(worker, needs.get<DataSourcesWorker>().service, needs.get<NodeRounds>())
    {}
    void declare(Router &router) { routes.declare(router); }
    /// Checks a data source.
    void answer(const NodeQuestion &question, const TellAnswer &tell);

    QueryService &queries;
    SourceLoads &loads;
    SourceReportsRoutes routes;
};

using SourceReportsNode = AnsweringNode<SourceReportsWorker, NodeQuestion::Kind::SourceHealth>;

} // namespace mdash
