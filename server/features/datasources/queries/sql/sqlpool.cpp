#include "features/datasources/queries/sql/sqlpool.h"

#include "base/try.h"
#include "features/datasources/queries/sql/mysqltimes.h"
#include "features/datasources/queries/sql/sqlframes.h"
#include "platform/work/executor.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr int maxSqlThreads = 64;
constexpr std::size_t maxWaitingSqlJobs = 2'000; // per data source
constexpr std::chrono::minutes maxSqlIdleTime{1}, maxSqlLifetime{30};

Millis timeLeftUntil(SocketWatchdog::Deadline deadline)
{
    return std::max(Millis(0), std::chrono::ceil<Millis>(deadline - SocketWatchdog::Deadline::clock::now()));
}

tl::unexpected<Error> sqlAborted(const SqlSource &source, SocketWatchdog::AbortReason abortReason)
{
    if (abortReason == SocketWatchdog::AbortReason::TooLarge)
        return fail(ErrorCode::TooLarge,
                    userText("queries.responseTooLarge", u"The response exceeds the limit of %1 MiB"_s, SocketWatchdog::maxReceived >> 20),
                    u"egress.tooLarge"_s);
    if (abortReason == SocketWatchdog::AbortReason::Cancelled)
        return fail(ErrorCode::Unavailable, userText("queries.cancelled", u"The query was cancelled"_s));
    return fail(
        ErrorCode::Timeout,
        userText("sql.timeout", u"Data source \"%1\" did not respond within %2 s"_s, source.name, source.limits.timeout.count() / 1000),
        u"egress.timeout"_s);
}

Result<void> runSqlJob(const SqlJob &job, SqlConnection &connection, SqlRows &rows)
{
    for (const std::string &statement : job.statements) {
        if (auto done = connection.run(statement, rows); !done || rows.isCut())
            return done;
    }
    return job.source.allowsWrites ? connection.run("COMMIT", rows) : Result<void>();
}

} // namespace

SqlPool::SqlPool(const EgressOptions &egress, std::size_t maxRows) : m_policy(egress), m_limits{egress.timeout, maxRows}
{
    m_threads.setObjectName(u"sql-source"_s);
    m_threads.setMaxThreadCount(maxSqlThreads);
}

SqlPool::~SqlPool()
{
    m_watch.abort();
    m_threads.waitForDone();
}

QFuture<Result<Frame>> SqlPool::submit(SqlJob job)
{
    const std::lock_guard lock(m_mutex);
    Lane &lane = m_lanes[job.source.id.value];
    if (lane.waiting.size() >= maxWaitingSqlJobs)
        return readyFuture(Result<Frame>(
            fail(ErrorCode::TooManyRequests, userText("sql.queueFull", u"%1 queries are already waiting for data source \"%2\""_s,
                                                      maxWaitingSqlJobs, job.source.name))));
    if (lane.runners < job.source.maxConnections) {
        ++lane.runners;
        m_threads.start([this, &lane] { serveNext(lane); });
    }
    const Instant deadline = Instant::clock::now() + job.source.limits.timeout;
    lane.waiting.push_back({std::move(job), deadline});
    lane.waiting.back().wait = beginConnectionWait(lane.waiting.back().job.waits);
    lane.waiting.back().promise.start();
    return lane.waiting.back().promise.future();
}

/// Runs one job, then requeues at the back of the thread pool, so that data sources take turns when all threads are busy.
void SqlPool::serveNext(Lane &lane)
{
    std::unique_lock lock(m_mutex);
    if (lane.waiting.empty()) {
        --lane.runners;
        return;
    }
    Waiting waiting = std::move(lane.waiting.front());
    lane.waiting.pop_front();
    if (std::exchange(waiting.wait, nullptr))
        waiting.deadline = Instant::clock::now() + waiting.job.source.limits.timeout;
    std::erase_if(lane.idle, [&](const PooledConnection &each) { return each.fingerprint != waiting.job.source.fingerprint; });
    PooledConnection pooled;
    if (!lane.idle.empty()) {
        pooled = std::move(lane.idle.back());
        lane.idle.pop_back();
    }
    lock.unlock();

    if (const auto ran = waiting.work.attempt([&] { waiting.promise.addResult(execute(waiting, pooled)); }); !ran) {
        pooled.connection.reset();
        waiting.promise.addResult(Result<Frame>(tl::unexpected(ran.error())));
    }
    waiting.promise.finish();
    if (!pooled.toStop.empty() && !m_watch.isAborted())
        stopAtServer(waiting.job.source, pooled.toStop);

    pooled.usedAt = Instant::clock::now();
    lock.lock();
    if (pooled.connection && pooled.usedAt - pooled.openedAt < maxSqlLifetime)
        lane.idle.push_back(std::move(pooled));
    m_threads.start([this, &lane] { serveNext(lane); });
}

Result<Frame> SqlPool::execute(const Waiting &waiting, PooledConnection &pooled)
{
    const SqlJob &job = waiting.job;
    // Runs @p work in a transaction. It returns whether the connection can be used again.
    const auto inSession = [&](const std::function<Result<bool>(SqlConnection &)> &work) -> Result<void> {
        using enum SocketWatchdog::AbortReason;
        TRY(begin(waiting, pooled));
        const SocketWatchdog::Guard guard(m_watch, pooled.connection->socket(), waiting.deadline, job.isUnwanted);
        const Result<bool> done = work(*pooled.connection);
        const SocketWatchdog::AbortReason abortReason = guard.abortReason();
        if (abortReason != None)
            pooled.toStop = pooled.connection->stoppingStatement();
        if (abortReason != None || !done.value_or(true) || !pooled.connection->reset())
            pooled.connection.reset();
        if (!done)
            return abortReason == None ? tl::unexpected(done.error()) : sqlAborted(job.source, abortReason);
        return {};
    };
    Frame table;
    SqlRows rows(job.source.limits.rows, job.keepsText, job.memory);
    const bool hasWallClocks = job.source.dialect == SqlDialect::MySql;
    const auto placeTimes = [&](SqlConnection &connection) -> Result<bool> {
        if (job.mayBeSeries)
            readWallClockTexts(table);
        return placeMySqlTimes(table, connection).map([] { return true; });
    };
    bool isCut = false;
    const auto fetch = [&](SqlConnection &connection) -> Result<bool> {
        const auto done = runSqlJob(job, connection, rows);
        isCut = rows.isCut();
        if (!done && !isCut)
            return tl::unexpected(done.error());
        table = rows.takeTable();
        return hasWallClocks && !isCut ? placeTimes(connection) : !isCut;
    };
    TRY(inSession(fetch));
    TRY(rows.charged());
    if (job.source.allowsWrites && isCut)
        table.meta.notices.front().text =
            userText("sql.rolledBack", u"%1 The transaction was rolled back."_s, table.meta.notices.front().text);
    if (hasWallClocks && isCut) // which has closed the connection
        TRY(inSession(placeTimes));
    return table;
}

/// Uses the pooled connection. Opens a new one if there is none or the server has closed it.
Result<void> SqlPool::begin(const Waiting &waiting, PooledConnection &pooled)
{
    const SqlJob &job = waiting.job;
    for (;;) {
        if (m_watch.isAborted() || (job.isUnwanted && *job.isUnwanted))
            return sqlAborted(job.source, SocketWatchdog::AbortReason::Cancelled);
        const Millis left = timeLeftUntil(waiting.deadline);
        if (left.count() == 0)
            return sqlAborted(job.source, SocketWatchdog::AbortReason::Late);
        const bool isNew = !pooled.connection;
        if (isNew) {
            auto opened = TRY(openSqlConnection(job.source, m_policy, left));
            pooled = {std::move(opened), job.source.fingerprint, Instant::clock::now(), {}, {}};
        }
        const SocketWatchdog::Guard guard(m_watch, pooled.connection->socket(), isNew ? waiting.deadline : Instant::clock::now() + left / 4,
                                          job.isUnwanted);
        auto started = pooled.connection->begin(left + Millis(500)); // after the watchdog, whose error is clearer
        const bool wasCut = guard.abortReason() != SocketWatchdog::AbortReason::None;
        if (!started || wasCut)
            pooled.connection.reset();
        if (!wasCut && (started || isNew))
            return started;
    }
}

void SqlPool::stopAtServer(const SqlSource &source, const std::string &statement)
{
    constexpr Millis timeout{2'000};
    if (const auto opened = openSqlConnection(source, m_policy, timeout)) {
        const SocketWatchdog::Guard guard(m_watch, (*opened)->socket(), Instant::clock::now() + timeout, nullptr);
        SqlRows none(0, true);
        std::ignore = (*opened)->run(statement, none); // fails if the query has already ended
    }
}

void SqlPool::closeIdle()
{
    const std::lock_guard lock(m_mutex);
    for (auto &[id, lane] : m_lanes)
        std::erase_if(lane.idle, [](const PooledConnection &pooled) { return Instant::clock::now() - pooled.usedAt > maxSqlIdleTime; });
    std::erase_if(m_lanes, [](const auto &entry) { return entry.second.runners == 0 && entry.second.idle.empty(); });
}

} // namespace mdash
