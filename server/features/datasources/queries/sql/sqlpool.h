#pragma once

#include "features/datasources/queries/sql/socketwatchdog.h"
#include "features/datasources/queries/sql/sqlconnection.h"
#include "platform/net/addresspolicy.h"
#include "platform/net/connectionwait.h"
#include "platform/work/work.h"

#include <QThreadPool>

#include <deque>

namespace mdash {

/// Statements that run in one transaction.
struct SqlJob
{
    SqlSource source;
    std::vector<std::string> statements;
    bool keepsText = false; // see SqlRows
    bool mayBeSeries = false; // see readWallClockTexts()
    std::shared_ptr<const std::atomic<bool>> isUnwanted{};
    MemoryCharge memory{}; // for the rows
    ConnectionWaits waits{};
};

/// A node's connections to SQL data sources, and the threads that block on them. Each data source has its own queue, so a slow one does not
/// delay the others. Thread-safe.
class SqlPool
{
public:
    SqlPool(const EgressOptions &egress, std::size_t maxRows);
    ~SqlPool();

    /// Returns the last result set that has columns. The future finishes on a pool thread. The data source's timeout starts with this call.
    [[nodiscard]] QFuture<Result<Frame>> submit(SqlJob job);
    /// Call periodically.
    void closeIdle();

    [[nodiscard]] SqlLimits limits() const { return m_limits; }

private:
    using Instant = SocketWatchdog::Deadline;

    struct Waiting
    {
        SqlJob job;
        Instant deadline;
        QPromise<Result<Frame>> promise{};
        std::shared_ptr<void> wait{};
        Work work = Work::current();
    };
    struct PooledConnection
    {
        std::unique_ptr<SqlConnection> connection;
        QByteArray fingerprint;
        Instant openedAt, usedAt;
        std::string toStop; // SqlConnection::stoppingStatement() of an aborted connection
    };
    struct Lane
    {
        std::deque<Waiting> waiting;
        std::vector<PooledConnection> idle;
        std::size_t runners = 0;
    };

    void serveNext(Lane &lane);
    [[nodiscard]] Result<Frame> execute(const Waiting &waiting, PooledConnection &pooled);
    [[nodiscard]] Result<void> begin(const Waiting &waiting, PooledConnection &pooled);
    void stopAtServer(const SqlSource &source, const std::string &statement);

    const AddressPolicy m_policy;
    const SqlLimits m_limits;
    std::mutex m_mutex; // guards m_lanes
    std::map<qint64, Lane> m_lanes; // by data source id
    SocketWatchdog m_watch;
    QThreadPool m_threads;
};

} // namespace mdash
