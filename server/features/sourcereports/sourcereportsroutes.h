#pragma once

#include "features/datasources/datasourcesservice.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

class HealthRounds;

/// What administrators ask about a data source: which nodes reach it, and what uses it. One per worker.
class SourceReportsRoutes
{
public:
    SourceReportsRoutes(WorkerBase &worker, DataSourcesService &sources, HealthRounds &rounds)
        : m_node(worker.node), m_database(worker.database), m_sources(sources), m_rounds(rounds)
    {}

    void declare(Router &router);

private:
    Reply healthByNode(const Request &request, const Principal &caller);
    Result<Response> usage(const Request &request, const Principal &caller);

    NodeBase &m_node;
    Database &m_database;
    DataSourcesService &m_sources;
    HealthRounds &m_rounds;
};

} // namespace mdash
