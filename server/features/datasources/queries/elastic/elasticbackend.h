#pragma once

#include "features/datasources/queries/httpbackend.h"

namespace mdash {

/// Queries Elasticsearch 7.10 or later and OpenSearch through `_msearch`.
class ElasticBackend final : public HttpBackend
{
public:
    using HttpBackend::HttpBackend;

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override;

private:
    QFuture<Result<std::vector<std::string>>> optionsOfQuery(const DataSourceSettings &source, const JsonDocument &model, TimeRange range);
};

} // namespace mdash
