#pragma once

#include "features/datasources/datasources/datasourceregistry.h"
#include "features/datasources/queries/querybackends.h"
#include "platform/work/executor.h"

namespace mdash {

/// For queries that the server runs on no user's behalf, such as those of stored rules. They use the data source's stored credentials.
inline constexpr SessionId withoutSession{};

/// Runs queries of one organisation: finds their data sources, asks them in parallel, then evaluates expressions on what
/// came. One per worker; call it on that worker, whose database connection finds the sources. The futures finish on any
/// thread and hold no worker while they wait. Data sources with `oauthPassThru` get the tokens of `session`: see forwardedSessionOf().
class QueryService
{
public:
    /// The most queries of one request.
    static constexpr std::size_t mostQueries = 500;

    QueryService(DataSourceRegistry &registry, const QueryBackends &backends, Executor executor);

    /// A result for every query, by refId; a source that fails or is missing is an error of its own queries only. With
    /// expressions among them, hidden queries are left out of the answer. Queries that bring no memory charge share one budget.
    /// A missing source is NotFound with messageId "query.dataSourceNotFound".
    [[nodiscard]] QFuture<QueryResults> run(OrgId orgId, std::vector<DataQuery> queries, SessionId session);

    [[nodiscard]] QFuture<Result<UserText>> checkHealth(OrgId orgId, const DataSourceRef &ref, SessionId session);
    /// Values of a query variable; see DataSourceBackend.
    [[nodiscard]] QFuture<Result<std::vector<std::string>>> variableValues(OrgId orgId, const DataSourceRef &ref, std::string query,
                                                                           TimeRange range, SessionId session);
    /// Fails with NotFound "Data source not found".
    [[nodiscard]] Result<DataSourceRegistry::Settings> source(OrgId orgId, const DataSourceRef &ref, SessionId session);
    [[nodiscard]] Result<DataSourceBackend *> backendOf(const DataSourceSettings &source) const;
    [[nodiscard]] const std::shared_ptr<ReplicaMonitor> &replicas() const { return m_backends.replicas; }

private:
    struct Batch
    {
        DataSourceRegistry::Settings source;
        std::vector<DataQuery> queries;
    };
    [[nodiscard]] std::vector<Batch> batchesOf(OrgId orgId, std::vector<DataQuery> queries, SessionId session, QueryResults &failed);
    [[nodiscard]] QFuture<QueryResults> ask(Batch batch);

    DataSourceRegistry &m_registry;
    const QueryBackends &m_backends;
    Executor m_executor;
};

} // namespace mdash
