#include "features/queries/countedbackend.h"

#include "features/queries/runningqueries.h"
#include "platform/work/executor.h"

namespace mdash {
namespace {

void count(QueryCounters &counters, OrgId orgId, const std::string &uid, const QueryResults &results)
{
    for (const auto &[refId, result] : results) {
        counters.queries += 1;
        counters.errors += result.error ? 1 : 0;
        counters.milliseconds += result.took.count();
        counters.bySource.note(orgId, uid, result.took, static_cast<bool>(result.error));
    }
}

} // namespace

CountedBackend::CountedBackend(std::shared_ptr<DataSourceBackend> inner, QueryCounters &counters, RunningQueries &running)
    : m_inner(std::move(inner)), m_counters(counters), m_running(running)
{}

QFuture<QueryResults> CountedBackend::query(const DataSourceSettings &source, std::vector<DataQuery> queries)
{
    auto answer = m_running.run(*m_inner, source, std::move(queries));
    if (answer.isFinished()) {
        count(m_counters, source.orgId, source.uid, *answer.constBegin());
        return answer;
    }
    return whenFinished(answer, [this, orgId = source.orgId, uid = source.uid](const QFuture<QueryResults> &done) {
        QueryResults results = takeResultOf(done);
        count(m_counters, orgId, uid, results);
        return results;
    });
}

QFuture<Result<std::string>> CountedBackend::checkHealth(const DataSourceSettings &source)
{
    return m_inner->checkHealth(source);
}

QFuture<Result<std::vector<std::string>>> CountedBackend::variableValues(const DataSourceSettings &source, std::string query, TimeRange range)
{
    return m_inner->variableValues(source, std::move(query), range);
}

} // namespace mdash
