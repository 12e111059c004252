#include "features/alerting/evaluation/evaluationrun.h"

#include "base/utf8.h"
#include "features/alerting/evaluation/datasourcemonitor.h"
#include "features/datasources/queries/completeness.h"
#include "platform/work/continuation.h"
#include "platform/work/knowncrashes.h"

#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QueryResults EvaluationRun::Results::copied() const
{
    QueryResults results;
    for (const auto &[refId, result] : *this)
        results.emplace(refId, *result);
    return results;
}

EvaluationRun::EvaluationRun(TimePoint tick, std::vector<Rule> rules, Limits limits, const BootClock &clock, OnResults onResults)
    : m_tick(tick), m_rules(std::move(rules)), m_limits(limits), m_clock(clock), m_deadline(clock.now() + limits.timeout),
      m_onResults(std::move(onResults)), m_waiting(m_rules.size())
{
    std::unordered_map<std::string_view, std::size_t> known; // by key
    for (std::size_t number = 0; number < m_rules.size(); ++number) {
        for (const PreparedRule::Query &one : m_rules[number].rule->queries) {
            const auto [it, isNew] = known.try_emplace(one.key, m_requested.size());
            if (isNew) {
                PendingQuery &requested =
                    m_requested.emplace_back(PendingQuery{m_rules[number].rule->rule.orgId, queryAt(one.query, tick), {}});
                WorkLabel label = *m_rules[number].rule->workLabel;
                label.part = shortHashOf(one.key);
                requested.label = makeLabel(std::move(label));
                requested.query.isUnwanted = requested.isUnwanted;
                requested.query.replicaGrace = Millis(2'000);
                requested.query.onlyServer = m_rules[number].lateServer;
                requested.query.waits = std::make_shared<std::atomic<int>>(0);
            }
            m_requested[it->second].rules.push_back(number);
            ++m_waiting[number].missing;
        }
        if (m_waiting[number].missing == 0)
            m_withoutQueries.push_back(number);
    }
    // A query that several rules share must not fail because one of them has other queries that use much memory.
    std::map<std::vector<std::size_t>, MemoryBudget> budgets; // by the set of waiting rules
    for (PendingQuery &requested : m_requested)
        requested.budget = budgets.try_emplace(requested.rules, MemoryBudget::Owner::Node).first->second;
    m_open = m_requested.size() + 1;
}

void EvaluationRun::runQueries(QueryService &queries)
{
    struct Due
    {
        std::size_t number;
        int attempt;
        OrgId orgId;
        DataQuery query;
        WorkLabelPtr label;
    };
    std::vector<Due> due;
    std::vector<std::size_t> withoutQueries;
    bool isFirst = false;
    {
        const std::lock_guard lock(m_mutex);
        for (std::size_t number = 0; number < m_requested.size(); ++number) {
            PendingQuery &requested = m_requested[number];
            if (requested.fetchAt && *requested.fetchAt <= m_clock.now()) {
                requested.fetchAt.reset();
                due.push_back({number, ++requested.attempts, requested.orgId, requested.query, requested.label});
                due.back().query.memory = MemoryCharge(requested.budget);
            }
        }
        withoutQueries.swap(m_withoutQueries);
        isFirst = !std::exchange(m_isStarted, true);
    }
    finish(std::move(withoutQueries));
    for (Due &one : due) {
        if (const auto allowed = KnownCrashes::ofProcess().allow(*one.label); !allowed) {
            onResult(one.number, one.attempt, {.error = allowed.error()});
            continue;
        }
        const std::string refId = one.query.refId;
        QFuture<QueryResults> pending;
        const auto onFailure = [weak = weak_from_this(), number = one.number, attempt = one.attempt](const Error &error) {
            if (const auto self = weak.lock())
                self->onResult(number, attempt, {.error = error});
        };
        Work(one.label, onFailure).run([&] { pending = queries.run(one.orgId, {std::move(one.query)}, withoutSession); });
        whenFinished(pending, [self = shared_from_this(), number = one.number, attempt = one.attempt, refId](const QueryResults &results) {
            const auto found = results.find(refId);
            self->onResult(number, attempt, found == results.end() ? QueryResult() : found->second);
        });
    }
    m_open -= isFirst ? 1 : 0;
}

/// Errors caused by another server, the network or other load on this node may not recur on a retry.
bool EvaluationRun::isRetryable(const PendingQuery &requested, const Error &error) const
{
    return (isConnectivityError(error) || isIncomplete(error) || error.messageId == MemoryCharge::nodeIsFull) &&
           requested.attempts < m_limits.attempts;
}

void EvaluationRun::onResult(std::size_t number, int attempt, QueryResult result)
{
    constexpr Millis firstPause{1'000}, maxPause{4'000};
    std::vector<std::size_t> done;
    {
        const std::lock_guard lock(m_mutex);
        PendingQuery &requested = m_requested[number];
        if (requested.isComplete || requested.attempts != attempt)
            return; // the response came too late
        const Millis again = m_clock.now() + std::min(maxPause, firstPause * (1 << (attempt - 1)));
        if (result.error && isRetryable(requested, *result.error) && again < m_deadline + requested.waited) {
            requested.fetchAt = again;
            return;
        }
        requested.isComplete = true;
        requested.budget = {};
        const auto shared = std::make_shared<const QueryResult>(std::move(result));
        for (const std::size_t rule : requested.rules) {
            m_waiting[rule].results.emplace(requested.query.refId, shared);
            if (--m_waiting[rule].missing == 0)
                done.push_back(rule);
        }
    }
    finish(std::move(done));
    --m_open;
}

void EvaluationRun::finish(std::vector<std::size_t> rules)
{
    std::vector<std::pair<std::size_t, Results>> responses;
    {
        const std::lock_guard lock(m_mutex);
        for (const std::size_t rule : rules)
            responses.emplace_back(rule, std::exchange(m_waiting[rule].results, {}));
    }
    const std::lock_guard lock(m_callbackMutex);
    for (auto &[rule, results] : responses) {
        if (!m_isClosed)
            m_onResults(m_rules[rule], m_tick, std::move(results));
    }
}

void EvaluationRun::close()
{
    for (const PendingQuery &requested : m_requested)
        *requested.isUnwanted = true;
    const std::lock_guard lock(m_callbackMutex);
    m_isClosed = true;
}

void EvaluationRun::countWait(PendingQuery &requested, Millis time)
{
    constexpr Millis longWait{2'000};
    requested.waited += time;
    if (requested.waited < longWait || requested.query.onlyServer)
        return;
    for (const std::size_t rule : requested.rules)
        m_rules[rule].tracked->setWaiting(true);
}

bool EvaluationRun::follow()
{
    const Millis now = m_clock.now(), elapsed = now - std::exchange(m_followedAt, now);
    std::vector<std::pair<std::size_t, int>> late;
    bool retries = false;
    {
        const std::lock_guard lock(m_mutex);
        for (std::size_t number = 0; number < m_requested.size(); ++number) {
            PendingQuery &requested = m_requested[number];
            if (requested.isComplete)
                continue;
            if (*requested.query.waits > 0)
                countWait(requested, elapsed);
            if (now >= m_deadline + requested.waited)
                late.emplace_back(number, requested.attempts = m_limits.attempts + 1); // any later response is ignored
            else
                retries = retries || (requested.fetchAt && requested.attempts > 0 && *requested.fetchAt <= m_clock.now());
        }
    }
    for (const auto &[number, attempt] : late) {
        *m_requested[number].isUnwanted = true;
        QueryResult result;
        result.error =
            Error{ErrorCode::Timeout,
                  userText("evaluation.timeout", u"the data source did not respond within %1 s"_s, m_limits.timeout.count() / 1'000.0),
                  {},
                  {}};
        onResult(number, attempt, std::move(result));
    }
    return retries;
}

} // namespace mdash
