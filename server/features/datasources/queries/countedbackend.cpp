#include "features/datasources/queries/countedbackend.h"

#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/resultmemory.h"
#include "features/datasources/queries/runningqueries.h"
#include "platform/work/executor.h"

namespace mdash {
namespace {

void count(QueryCounters &counters, OrgId orgId, const std::string &uid, const QueryResults &results)
{
    for (const auto &[refId, result] : results) {
        counters.queries += 1;
        counters.errors += result.error ? 1 : 0;
        counters.milliseconds += result.took.count();
        counters.bySource.record(orgId, uid, result.took, static_cast<bool>(result.error));
    }
}

using QueryCharges = std::vector<std::pair<std::string, MemoryCharge>>; // by refId

/// Queries that come without a charge share a new budget.
QueryCharges chargesOf(std::vector<DataQuery> &queries)
{
    std::optional<MemoryBudget> budget;
    QueryCharges charges;
    for (DataQuery &query : queries) {
        if (!query.memory)
            query.memory = MemoryCharge(budget ? *budget : budget.emplace(MemoryBudget::Owner::Request));
        charges.emplace_back(query.refId, query.memory);
    }
    return charges;
}

QueryResults chargedResults(QueryResults results, const QueryCharges &charges)
{
    for (const auto &[refId, memory] : charges) {
        if (const auto result = results.find(refId); result != results.end())
            chargeResult(result->second, memory);
    }
    return results;
}

} // namespace

CountedBackend::CountedBackend(std::shared_ptr<DataSourceBackend> inner, QueryCounters &counters, RunningQueries &running)
    : m_inner(std::move(inner)), m_counters(counters), m_running(running)
{}

QFuture<QueryResults> CountedBackend::query(const DataSourceSettings &source, std::vector<DataQuery> queries)
{
    const bool refusesPartial = std::ranges::any_of(queries, [&](const DataQuery &each) { return refusesPartialResult(source, each); });
    auto finish = [this, refusesPartial, orgId = source.orgId, uid = source.uid,
                   charges = chargesOf(queries)](const QFuture<QueryResults> &done) mutable {
        QueryResults results = chargedResults(takeResultOf(done), std::exchange(charges, {}));
        for (auto &[refId, result] : results) {
            if (refusesPartial)
                requireComplete(result);
        }
        count(m_counters, orgId, uid, results);
        return results;
    };
    const auto answer = m_running.run(*m_inner, source, std::move(queries));
    return answer.isFinished() ? readyFuture(finish(answer)) : whenFinished(answer, std::move(finish));
}

QFuture<Result<UserText>> CountedBackend::checkHealth(const DataSourceSettings &source)
{
    return m_inner->checkHealth(source);
}

QFuture<Result<std::vector<std::string>>> CountedBackend::variableValues(const DataSourceSettings &source, std::string query, TimeRange range)
{
    return m_inner->variableValues(source, std::move(query), range);
}

} // namespace mdash
