#pragma once

#include "features/queries/sql/socketwatch.h"
#include "features/queries/sql/sqlconnection.h"
#include "platform/net/addresspolicy.h"

#include <QThreadPool>

#include <deque>

namespace mdash {

/// Statements that run in one transaction.
struct SqlJob
{
    SqlSource source;
    std::vector<std::string> statements;
    bool keepsText = false; // see SqlRows
    std::shared_ptr<const std::atomic<bool>> isUnwanted{};
    MemoryCharge memory{}; // for the rows
};

/// The connections of a node to the databases of data sources, and the threads that wait for them. Each data source has a queue of
/// its own, so that a slow one holds up no other. Thread-safe.
class SqlPool
{
public:
    SqlPool(const EgressOptions &egress, std::size_t mostRows);
    ~SqlPool();

    /// The last result that has columns. Finished on a thread of the pool; the source's time limit counts from now.
    [[nodiscard]] QFuture<Result<Frame>> ask(SqlJob job);
    /// Call now and then.
    void closeIdle();

    [[nodiscard]] SqlLimits limits() const { return m_limits; }

private:
    using Instant = SocketWatch::Deadline;

    struct Waiting
    {
        SqlJob job;
        Instant deadline;
        QPromise<Result<Frame>> promise{};
    };
    struct Held
    {
        std::unique_ptr<SqlConnection> connection;
        QByteArray fingerprint;
        Instant openedAt, usedAt;
        std::string toStop; // SqlConnection::stoppingStatement() of one that was given up
    };
    struct Lane
    {
        std::deque<Waiting> waiting;
        std::vector<Held> idle;
        std::size_t runners = 0;
    };

    void serveNext(Lane &lane);
    [[nodiscard]] Result<Frame> answer(const Waiting &waiting, Held &held);
    [[nodiscard]] Result<void> begin(const Waiting &waiting, Held &held);
    void stopAtServer(const SqlSource &source, const std::string &statement);

    const AddressPolicy m_policy;
    const SqlLimits m_limits;
    std::mutex m_mutex; // guards m_lanes
    std::map<qint64, Lane> m_lanes; // by id of the data source
    SocketWatch m_watch;
    QThreadPool m_threads;
};

} // namespace mdash
