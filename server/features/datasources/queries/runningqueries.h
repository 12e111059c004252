#pragma once

#include "api/queryreports.h"
#include "features/datasources/queries/datasourcequery.h"

#include <deque>
#include <functional>
#include <mutex>

namespace mdash {

/// Tracks this node's running data source queries and the most recent slow ones. Thread-safe.
class RunningQueries : public std::enable_shared_from_this<RunningQueries>
{
public:
    static constexpr std::size_t maxReported = 50;
    static constexpr Millis slowThreshold{1'000};

    /// @p onBusy is called, on any thread, when propagateCancellations() has work again.
    explicit RunningQueries(std::function<void()> onBusy);

    /// Returns the result of @p backend, unless the query is cancelled first.
    [[nodiscard]] QFuture<QueryResults> run(DataSourceBackend &backend, const DataSourceSettings &source, std::vector<DataQuery> queries);
    /// Fails the query for its caller immediately and aborts the request to the data source. Returns false if it is not running.
    bool cancel(qint64 id);
    /// Aborts the requests of queries whose requesters have gone. Call again soon as long as it returns true.
    bool propagateCancellations();
    /// Includes names and query texts only for the organisation @p reader.
    [[nodiscard]] NodeQueries report(OrgId reader) const;

private:
    struct Query;
    class Place;

    [[nodiscard]] qint64 add(const std::shared_ptr<Query> &query);
    [[nodiscard]] std::shared_ptr<Query> take(qint64 id);
    void endIfFailed(Query &query, std::optional<Error> error);
    bool end(qint64 id, const char *state, const Error &error);
    void finish(const std::shared_ptr<Query> &query, const char *state, QueryResults results);

    const std::function<void()> m_onBusy;
    mutable std::mutex m_mutex; // guards the members below
    qint64 m_lastId;
    bool m_isBusy = false;
    std::map<qint64, std::shared_ptr<Query>> m_running;
    std::deque<QueryReport> m_slow;
};

} // namespace mdash
