#include "features/datasources/queries/runningqueries.h"

#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "platform/work/executor.h"
#include "platform/work/work.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxKeptModelBytes = 16u << 10; // total for one batch of queries
constexpr qsizetype maxReportedQueryLength = 1'000;

/// The query text that the user wrote, if the model has one and is not truncated. Otherwise the model's JSON.
QString writtenTextOf(const std::string &model)
{
    const JsonDocument document = jsonOrEmpty(model);
    for (const std::string_view name : {"expr", "rawSql", "query", "target"}) {
        if (const std::string_view text = document.root()[name].string(); !text.empty())
            return fromUtf8(text);
    }
    return fromUtf8(model);
}

} // namespace

/// Starting a query only copies its models. They are parsed when a report is requested.
struct RunningQueries::Query
{
    [[nodiscard]] Millis age() const { return std::chrono::duration_cast<Millis>(std::chrono::steady_clock::now() - started); }
    [[nodiscard]] QueryReport report(const char *state) const
    {
        QStringList texts;
        for (const std::string &model : models)
            texts.append(writtenTextOf(model));
        const qint64 ms = age().count();
        return {.id = id,
                .orgId = orgId.value,
                .sourceType = fromUtf8(sourceType),
                .startedAt = QDateTime::currentMSecsSinceEpoch() - ms,
                .ms = ms,
                .state = QString::fromLatin1(state),
                .sourceUid = fromUtf8(sourceUid),
                .sourceName = fromUtf8(sourceName),
                .text = texts.join(u'\n').left(maxReportedQueryLength)};
    }

    qint64 id = 0;
    OrgId orgId;
    std::string sourceUid, sourceName, sourceType;
    std::vector<std::string> refIds, models;
    const std::chrono::steady_clock::time_point started = std::chrono::steady_clock::now();
    std::shared_ptr<const std::atomic<bool>> isCallerGone; // may be null
    const std::shared_ptr<std::atomic<bool>> isUnwanted = std::make_shared<std::atomic<bool>>(false); // the flag that the backend checks
    std::optional<QPromise<QueryResults>> promise; // finished by the code that removes the query from the running set
    std::optional<Error> failure; // guarded by the set's mutex, like id
};

/// A query's entry in the running set. It is also removed if the result is discarded.
class RunningQueries::Place
{
public:
    Place(std::shared_ptr<RunningQueries> all, qint64 id) : m_all(std::move(all)), m_id(id) {}
    ~Place() { std::ignore = m_all->take(m_id); }
    Place(const Place &) = delete;
    Place &operator=(const Place &) = delete;

    void finish(QueryResults results)
    {
        const auto query = m_all->take(m_id);
        if (!query)
            return;
        const bool hasFailed = std::ranges::any_of(results, [](const auto &each) { return each.second.error.has_value(); });
        m_all->finish(query, !hasFailed ? "done" : *query->isUnwanted ? "abandoned" : "failed", std::move(results));
    }

private:
    const std::shared_ptr<RunningQueries> m_all;
    const qint64 m_id;
};

RunningQueries::RunningQueries(std::function<void()> onBusy)
    : m_onBusy(std::move(onBusy)), m_lastId(QDateTime::currentMSecsSinceEpoch() * 1'000)
{}

QFuture<QueryResults> RunningQueries::run(DataSourceBackend &backend, const DataSourceSettings &source, std::vector<DataQuery> queries)
{
    const auto query = std::make_shared<Query>();
    std::size_t remaining = maxKeptModelBytes;
    for (DataQuery &each : queries) {
        query->refIds.push_back(each.refId);
        if (remaining > 0)
            remaining -= query->models.emplace_back(each.model, 0, remaining).size();
        query->isCallerGone = std::exchange(each.isUnwanted, query->isUnwanted); // all have the same requester
    }
    *query->isUnwanted = query->isCallerGone && *query->isCallerGone;
    const auto onFailure = [all = weak_from_this(), weak = std::weak_ptr(query)](const Error &error) {
        if (const auto [self, failed] = std::pair(all.lock(), weak.lock()); self && failed)
            self->endIfFailed(*failed, error);
    };
    QFuture<QueryResults> result;
    Work::current().withFailurePath(onFailure, query->isUnwanted).run([&] {
        workFailPoint(FailPoint::WorkQuery);
        result = backend.query(source, std::move(queries));
    });
    if (result.isFinished() && !result.isCanceled())
        return result;
    query->orgId = source.orgId;
    query->sourceUid = source.uid;
    query->sourceName = source.name;
    query->sourceType = source.type;
    QPromise<QueryResults> &promise = query->promise.emplace();
    promise.start();
    const auto future = promise.future();
    auto place = std::make_unique<Place>(shared_from_this(), add(query));
    endIfFailed(*query, std::nullopt);
    whenFinished(result, [place = std::move(place)](const QFuture<QueryResults> &done) { place->finish(takeResultOf(done)); });
    return future;
}

qint64 RunningQueries::add(const std::shared_ptr<Query> &query)
{
    const std::lock_guard lock(m_mutex);
    query->id = ++m_lastId;
    m_running.emplace_hint(m_running.end(), query->id, query);
    if (!std::exchange(m_isBusy, true))
        m_onBusy();
    return query->id;
}

std::shared_ptr<RunningQueries::Query> RunningQueries::take(qint64 id)
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_running.extract(id);
    return found ? found.mapped() : nullptr;
}

void RunningQueries::finish(const std::shared_ptr<Query> &query, const char *state, QueryResults results)
{
    if (query->age() >= slowThreshold || std::string_view(state) == "cancelled") {
        QueryReport ended = query->report(state);
        const std::lock_guard lock(m_mutex);
        m_slow.push_back(std::move(ended));
        if (m_slow.size() > maxReported)
            m_slow.pop_front();
    }
    query->promise->addResult(std::move(results));
    query->promise->finish();
}

/// A step on another thread can fail before run() has added the query, so both call this.
void RunningQueries::endIfFailed(Query &query, std::optional<Error> error)
{
    std::unique_lock lock(m_mutex);
    error = query.failure = query.failure ? query.failure : error;
    const qint64 id = query.id;
    lock.unlock();
    if (error)
        end(id, *query.isUnwanted ? "abandoned" : "failed", *error);
}

bool RunningQueries::end(qint64 id, const char *state, const Error &error)
{
    const auto query = take(id);
    if (!query)
        return false;
    *query->isUnwanted = true;
    QueryResults results;
    for (const std::string &refId : query->refIds)
        results[refId] = {{}, error, query->age()};
    finish(query, state, std::move(results));
    return true;
}

bool RunningQueries::cancel(qint64 id)
{
    const UserText text = userText("queries.cancelledByAdmin", u"An administrator cancelled the query"_s);
    return end(id, "cancelled", {ErrorCode::BadGateway, text, u"query.cancelled"_s});
}

bool RunningQueries::propagateCancellations()
{
    const std::lock_guard lock(m_mutex);
    for (const auto &[id, query] : m_running) {
        if (query->isCallerGone && *query->isCallerGone)
            *query->isUnwanted = true;
    }
    m_isBusy = !m_running.empty();
    return m_isBusy;
}

NodeQueries RunningQueries::report(OrgId reader) const
{
    NodeQueries all;
    std::vector<std::shared_ptr<const Query>> oldest;
    {
        const std::lock_guard lock(m_mutex);
        all.runningCount = std::ssize(m_running);
        all.slow.assign(m_slow.begin(), m_slow.end());
        for (auto each = m_running.begin(); each != m_running.end() && oldest.size() < maxReported; ++each)
            oldest.push_back(each->second);
    }
    for (const auto &query : oldest)
        all.running.push_back(query->report("running"));
    for (std::vector<QueryReport> *list : {&all.running, &all.slow}) {
        for (QueryReport &query : *list) {
            if (query.orgId != reader.value)
                query.sourceUid = query.sourceName = query.text = QString();
        }
    }
    return all;
}

} // namespace mdash
