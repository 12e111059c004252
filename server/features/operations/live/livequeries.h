#pragma once

#include "features/datasources/queries/queryservice.h"
#include "platform/http/authenticator.h"

#include "base/clock.h"
#include "base/json.h"

namespace mdash {

/// The method "grafana.query" of live clients, which does what POST /api/ds/query does. One per worker.
class LiveQueries
{
public:
    LiveQueries(QueryService &queries, Authorizer &authorizer, const Clock &clock) : m_queries(queries), m_authorizer(authorizer), m_clock(clock) {}

    /// @p body is that of the route. The future finishes on any thread; queries that fail say so in their results.
    [[nodiscard]] Result<QFuture<QueryResults>> run(const Principal &caller, const JsonValue &body);

private:
    QueryService &m_queries;
    Authorizer &m_authorizer;
    const Clock &m_clock;
};

} // namespace mdash
