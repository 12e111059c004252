#pragma once

#include "base/clock.h"
#include "features/datasources/queryhistory/queryhistorystore.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/query-history. Everybody reads and writes his own entries only.
class QueryHistoryRoutes
{
public:
    QueryHistoryRoutes(QueryHistoryStore &history, const Clock &clock) : m_history(history), m_clock(clock) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> migrate(const Request &request, const Principal &caller);
    Result<Response> comment(const Request &request, const Principal &caller);
    Result<Response> star(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Result<QueryHistoryEntry> named(const Request &request, const Principal &caller);
    Result<QueryHistoryStore::Filter> filterOf(const Request &request);

    QueryHistoryStore &m_history;
    const Clock &m_clock;
};

} // namespace mdash
