#pragma once

#include "features/datasources/datasources/datasourcesservice.h"
#include "features/datasources/queries/queryservice.h"
#include "features/identity/references/references.h"
#include "features/operations/nodes/clusterrpcreplies.h"

namespace mdash {

/// Reports on a data source for administrators: which nodes can reach it, whether other settings would work, and what uses it. One per
/// worker.
class SourceReportsRoutes
{
public:
    SourceReportsRoutes(WorkerBase &worker, DataSourcesService &sources, QueryService &queries, ClusterRpc &rpc,
                        const References &references)
        : m_database(worker.database), m_sources(sources), m_queries(queries), m_replies(worker, rpc), m_references(references)
    {}

    void declare(Router &router);

private:
    Reply healthByNode(const Request &request, const Principal &caller);
    Reply testUnsaved(const Request &request, const Principal &caller);
    Result<Response> usage(const Request &request, const Principal &caller);

    Database &m_database;
    DataSourcesService &m_sources;
    QueryService &m_queries;
    ClusterRpcReplies m_replies;
    const References &m_references;
};

} // namespace mdash
