#pragma once

#include "features/datasources/queries/httpbackend.h"

namespace mdash {

/// Queries Graphite's render API. A query with `tags` and no target returns events.
class GraphiteBackend final : public HttpBackend
{
public:
    using HttpBackend::HttpBackend;

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override;
};

} // namespace mdash
