#pragma once

#include "features/datasources/queries/httpbackend.h"

namespace mdash {

/// Checks the health of an Alertmanager. It has no queries: the alerting pages show its alerts and silences.
class AlertmanagerBackend final : public HttpBackend
{
public:
    using HttpBackend::HttpBackend;

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override;
};

} // namespace mdash
