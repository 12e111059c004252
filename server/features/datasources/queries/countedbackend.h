#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "features/datasources/queries/querycounters.h"

#include <memory>

namespace mdash {

class RunningQueries;

/// A backend that counts what it is asked, and lists it while it runs; otherwise the one inside.
class CountedBackend final : public DataSourceBackend
{
public:
    CountedBackend(std::shared_ptr<DataSourceBackend> inner, QueryCounters &counters, RunningQueries &running);

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query,
                                                             TimeRange range) override;

private:
    std::shared_ptr<DataSourceBackend> m_inner;
    QueryCounters &m_counters;
    RunningQueries &m_running;
};

} // namespace mdash
