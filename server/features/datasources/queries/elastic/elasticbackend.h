#pragma once

#include "features/queries/httpbackend.h"

namespace mdash {

/// Elasticsearch from 7.10 and OpenSearch, by `_msearch`.
class ElasticBackend final : public HttpBackend
{
public:
    using HttpBackend::HttpBackend;

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<std::string>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override;

private:
    QFuture<Result<std::vector<std::string>>> optionsOfQuery(const DataSourceSettings &source, const JsonDocument &model, TimeRange range);
};

} // namespace mdash
