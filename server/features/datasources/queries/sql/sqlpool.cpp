#include "features/queries/sql/sqlpool.h"

#include "platform/work/executor.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr int mostSqlThreads = 64;
constexpr std::size_t mostWaitingSqlJobs = 2'000; // of one data source
constexpr std::chrono::minutes longestSqlIdle{1}, longestSqlLife{30};

Millis timeLeftUntil(SocketWatch::Deadline deadline)
{
    return std::max(Millis(0), std::chrono::ceil<Millis>(deadline - SocketWatch::Deadline::clock::now()));
}

tl::unexpected<Error> sqlGivenUp(const SqlSource &source, SocketWatch::Verdict verdict)
{
    if (verdict == SocketWatch::Verdict::TooLarge)
        return fail(ErrorCode::TooLarge, u"The answer is larger than the %1 MiB that are accepted"_s.arg(SocketWatch::mostReceived >> 20),
                    u"egress.tooLarge"_s);
    if (verdict == SocketWatch::Verdict::Unwanted)
        return fail(ErrorCode::Unavailable, u"The query was cancelled"_s);
    return fail(ErrorCode::Timeout,
                u"Data source \"%1\" did not answer within %2 s"_s.arg(source.name, QString::number(source.limits.timeout.count() / 1000)),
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

SqlPool::SqlPool(const EgressOptions &egress, std::size_t mostRows) : m_policy(egress), m_limits{egress.timeout, mostRows}
{
    m_threads.setObjectName(u"sql-source"_s);
    m_threads.setMaxThreadCount(mostSqlThreads);
}

SqlPool::~SqlPool()
{
    m_watch.giveUp();
    m_threads.waitForDone();
}

QFuture<Result<Frame>> SqlPool::ask(SqlJob job)
{
    const std::lock_guard lock(m_mutex);
    Lane &lane = m_lanes[job.source.id.value];
    if (lane.waiting.size() >= mostWaitingSqlJobs)
        return readyFuture(Result<Frame>(fail(
            ErrorCode::TooManyRequests, u"%1 queries wait for data source \"%2\" already"_s.arg(mostWaitingSqlJobs).arg(job.source.name))));
    if (lane.runners < job.source.mostConnections) {
        ++lane.runners;
        m_threads.start([this, &lane] { serveNext(lane); });
    }
    const Instant deadline = Instant::clock::now() + job.source.limits.timeout;
    lane.waiting.push_back({std::move(job), deadline});
    lane.waiting.back().promise.start();
    return lane.waiting.back().promise.future();
}

/// One job, and then to the end of the threads' queue, so that data sources take turns when all threads are busy.
void SqlPool::serveNext(Lane &lane)
{
    std::unique_lock lock(m_mutex);
    if (lane.waiting.empty()) {
        --lane.runners;
        return;
    }
    Waiting waiting = std::move(lane.waiting.front());
    lane.waiting.pop_front();
    std::erase_if(lane.idle, [&](const Held &each) { return each.fingerprint != waiting.job.source.fingerprint; });
    Held held;
    if (!lane.idle.empty()) {
        held = std::move(lane.idle.back());
        lane.idle.pop_back();
    }
    lock.unlock();

    waiting.promise.addResult(answer(waiting, held));
    waiting.promise.finish();
    if (!held.toStop.empty() && !m_watch.hasGivenUp())
        stopAtServer(waiting.job.source, held.toStop);

    held.usedAt = Instant::clock::now();
    lock.lock();
    if (held.connection && held.usedAt - held.openedAt < longestSqlLife)
        lane.idle.push_back(std::move(held));
    m_threads.start([this, &lane] { serveNext(lane); });
}

Result<Frame> SqlPool::answer(const Waiting &waiting, Held &held)
{
    using enum SocketWatch::Verdict;
    const SqlJob &job = waiting.job;
    if (const auto begun = begin(waiting, held); !begun)
        return tl::unexpected(begun.error());
    const SocketWatch::Guard guard(m_watch, held.connection->socket(), waiting.deadline, job.isUnwanted);
    SqlRows rows(job.source.limits.rows, job.keepsText, job.memory);
    const auto done = runSqlJob(job, *held.connection, rows);
    const SocketWatch::Verdict verdict = guard.verdict();
    if (verdict != None)
        held.toStop = held.connection->stoppingStatement();
    if (verdict != None || rows.isCut() || !held.connection->reset())
        held.connection.reset();
    if (!done)
        return verdict == None ? tl::unexpected(done.error()) : sqlGivenUp(job.source, verdict);
    if (!rows.charged())
        return tl::unexpected(rows.charged().error());
    Frame table = rows.takeTable();
    if (job.source.allowsWrites && !table.meta.notices.empty())
        table.meta.notices.front().text += " The transaction was rolled back.";
    return table;
}

/// On the connection that is held; on a new one if there is none, or if the server has closed it meanwhile.
Result<void> SqlPool::begin(const Waiting &waiting, Held &held)
{
    const SqlJob &job = waiting.job;
    for (;;) {
        if (m_watch.hasGivenUp() || (job.isUnwanted && *job.isUnwanted))
            return sqlGivenUp(job.source, SocketWatch::Verdict::Unwanted);
        const Millis left = timeLeftUntil(waiting.deadline);
        if (left.count() == 0)
            return sqlGivenUp(job.source, SocketWatch::Verdict::Late);
        const bool isNew = !held.connection;
        if (isNew) {
            auto opened = openSqlConnection(job.source, m_policy, left);
            if (!opened)
                return tl::unexpected(opened.error());
            held = {std::move(*opened), job.source.fingerprint, Instant::clock::now(), {}, {}};
        }
        const SocketWatch::Guard guard(m_watch, held.connection->socket(), isNew ? waiting.deadline : Instant::clock::now() + left / 4,
                                       job.isUnwanted);
        auto begun = held.connection->begin(left + Millis(500)); // later than the watch, which has the better words
        const bool wasCut = guard.verdict() != SocketWatch::Verdict::None;
        if (!begun || wasCut)
            held.connection.reset();
        if (!wasCut && (begun || isNew))
            return begun;
    }
}

void SqlPool::stopAtServer(const SqlSource &source, const std::string &statement)
{
    constexpr Millis patience{2'000};
    if (const auto opened = openSqlConnection(source, m_policy, patience)) {
        const SocketWatch::Guard guard(m_watch, (*opened)->socket(), Instant::clock::now() + patience, nullptr);
        SqlRows none(0, true);
        std::ignore = (*opened)->run(statement, none); // fails if the work is over
    }
}

void SqlPool::closeIdle()
{
    const std::lock_guard lock(m_mutex);
    for (auto &[id, lane] : m_lanes)
        std::erase_if(lane.idle, [](const Held &held) { return Instant::clock::now() - held.usedAt > longestSqlIdle; });
    std::erase_if(m_lanes, [](const auto &entry) { return entry.second.runners == 0 && entry.second.idle.empty(); });
}

} // namespace mdash
