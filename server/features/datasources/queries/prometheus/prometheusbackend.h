#pragma once

#include "features/datasources/queries/httpbackend.h"

namespace mdash {

/// Prometheus and what speaks its query API.
class PrometheusBackend final : public HttpBackend
{
public:
    using HttpBackend::HttpBackend;
    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override;
};

} // namespace mdash
