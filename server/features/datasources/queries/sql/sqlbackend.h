#pragma once

#include "features/datasources/queries/sql/sqlpool.h"
#include "platform/work/executor.h"

namespace mdash {

/// Queries PostgreSQL, or MySQL and MariaDB.
class SqlBackend final : public DataSourceBackend
{
public:
    SqlBackend(SqlDialect dialect, SqlPool &pool, Executor executor) : m_dialect(dialect), m_pool(pool), m_executor(std::move(executor)) {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override;
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override;
    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override;

private:
    const SqlDialect m_dialect;
    SqlPool &m_pool;
    const Executor m_executor;
};

} // namespace mdash
