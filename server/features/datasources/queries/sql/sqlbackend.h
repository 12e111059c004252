#pragma once

#include "features/queries/sql/sqlpool.h"
#include "platform/work/executor.h"

namespace mdash {

/// PostgreSQL, or MySQL and MariaDB.
class SqlBackend final : public DataSourceBackend
{
public:
    SqlBackend(SqlFlavour flavour, SqlPool &pool, Executor executor) : m_flavour(flavour), m_pool(pool), m_executor(std::move(executor)) {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<std::string>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override;

private:
    const SqlFlavour m_flavour;
    SqlPool &m_pool;
    const Executor m_executor;
};

} // namespace mdash
