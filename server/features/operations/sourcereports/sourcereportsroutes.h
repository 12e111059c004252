#pragma once

#include "features/datasources/datasourcesservice.h"
#include "features/nodes/roundreplies.h"

namespace mdash {

/// What administrators ask about a data source: which nodes reach it, and what uses it. One per worker.
class SourceReportsRoutes
{
public:
    SourceReportsRoutes(WorkerBase &worker, DataSourcesService &sources, NodeRounds &rounds)
        : m_database(worker.database), m_sources(sources), m_replies(worker, rounds)
    {}

    void declare(Router &router);

private:
    Reply healthByNode(const Request &request, const Principal &caller);
    Result<Response> usage(const Request &request, const Principal &caller);

    Database &m_database;
    DataSourcesService &m_sources;
    RoundReplies m_replies;
};

} // namespace mdash
