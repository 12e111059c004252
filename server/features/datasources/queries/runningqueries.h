#pragma once

#include "api/queryreports.h"
#include "features/queries/datasourcequery.h"

#include <deque>
#include <functional>
#include <mutex>

namespace mdash {

/// The queries that data sources owe this node an answer to, and the slow ones that ended last. Thread-safe.
class RunningQueries : public std::enable_shared_from_this<RunningQueries>
{
public:
    static constexpr std::size_t mostReported = 50;
    static constexpr Millis slowFrom{1'000};

    /// @p onBusy is called on any thread when passOnUnwanted() has work again.
    explicit RunningQueries(std::function<void()> onBusy);

    /// What @p backend answers, unless it is cancelled before.
    [[nodiscard]] QFuture<QueryResults> run(DataSourceBackend &backend, const DataSourceSettings &source, std::vector<DataQuery> queries);
    /// Who waits for it gets an error at once, and its request to the data source ends. False if it does not run.
    bool cancel(qint64 id);
    /// Ends the requests of queries whose askers have gone. To be called again soon while it answers true.
    bool passOnUnwanted();
    /// Names and texts are those of @p reader only.
    [[nodiscard]] NodeQueries report(OrgId reader) const;

private:
    struct Query;
    class Place;

    [[nodiscard]] qint64 add(const std::shared_ptr<Query> &query);
    [[nodiscard]] std::shared_ptr<Query> take(qint64 id);
    void finish(const std::shared_ptr<Query> &query, const char *state, QueryResults results);

    const std::function<void()> m_onBusy;
    mutable std::mutex m_mutex; // guards what follows
    qint64 m_lastId;
    bool m_isBusy = false;
    std::map<qint64, std::shared_ptr<Query>> m_running;
    std::deque<QueryReport> m_slow;
};

} // namespace mdash
