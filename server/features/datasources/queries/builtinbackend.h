#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

/// Answers queries to the source "grafana": `randomWalk` and `snapshot`. Thread-safe.
class BuiltInBackend final : public DataSourceBackend
{
public:
    /// @p testData makes the random walks.
    explicit BuiltInBackend(std::shared_ptr<DataSourceBackend> testData) : m_testData(std::move(testData)) {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override;

private:
    std::shared_ptr<DataSourceBackend> m_testData;
};

} // namespace mdash
