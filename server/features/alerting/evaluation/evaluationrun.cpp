#include "features/alerting/evaluation/evaluationrun.h"

#include "base/utf8.h"
#include "features/alerting/evaluation/sourcewatch.h"
#include "platform/work/continuation.h"

#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QueryResults EvaluationRun::Answers::copied() const
{
    QueryResults results;
    for (const auto &[refId, result] : *this)
        results.emplace(refId, *result);
    return results;
}

EvaluationRun::EvaluationRun(qint64 tick, std::vector<Rule> rules, Limits limits, const BootClock &clock, OnAnswered onAnswered)
    : m_tick(tick), m_rules(std::move(rules)), m_limits(limits), m_clock(clock), m_deadline(clock.now() + limits.timeout),
      m_onAnswered(std::move(onAnswered)), m_waiting(m_rules.size())
{
    std::unordered_map<std::string_view, std::size_t> known; // by key
    for (std::size_t number = 0; number < m_rules.size(); ++number) {
        for (const PreparedRule::Query &one : m_rules[number].rule->queries) {
            const auto [place, isNew] = known.try_emplace(one.key, m_asked.size());
            if (isNew) {
                Asked &asked = m_asked.emplace_back(Asked{m_rules[number].rule->rule.orgId, askedAt(one.query, tick), {}});
                asked.query.isUnwanted = m_isUnwanted;
            }
            m_asked[place->second].rules.push_back(number);
            ++m_waiting[number].missing;
        }
        if (m_waiting[number].missing == 0)
            m_withoutQueries.push_back(number);
    }
    // A query that several rules share must not fail because one of them has other, greedy queries.
    std::map<std::vector<std::size_t>, MemoryBudget> budgets; // by the rules that wait
    for (Asked &asked : m_asked)
        asked.budget = budgets.try_emplace(asked.rules, MemoryBudget::Owner::Node).first->second;
    m_open = m_asked.size() + 1;
}

void EvaluationRun::ask(QueryService &queries)
{
    struct Due
    {
        std::size_t number;
        int attempt;
        OrgId orgId;
        DataQuery query;
    };
    std::vector<Due> due;
    std::vector<std::size_t> withoutQueries;
    bool isFirst = false;
    {
        const std::lock_guard lock(m_mutex);
        for (std::size_t number = 0; number < m_asked.size(); ++number) {
            Asked &asked = m_asked[number];
            if (asked.askAt && *asked.askAt <= m_clock.now()) {
                asked.askAt.reset();
                due.push_back({number, ++asked.attempts, asked.orgId, asked.query});
                due.back().query.memory = MemoryCharge(asked.budget);
            }
        }
        withoutQueries.swap(m_withoutQueries);
        isFirst = !std::exchange(m_isBegun, true);
    }
    finish(std::move(withoutQueries));
    for (Due &one : due) {
        const std::string refId = one.query.refId;
        whenFinished(queries.run(one.orgId, {std::move(one.query)}),
                     [self = shared_from_this(), number = one.number, attempt = one.attempt, refId](const QueryResults &results) {
                         const auto found = results.find(refId);
                         self->answer(number, attempt, found == results.end() ? QueryResult() : found->second);
                     });
    }
    m_open -= isFirst ? 1 : 0;
}

/// What another server, the network or other work of the node is to blame for may go better the next time.
bool EvaluationRun::isWorthRepeating(const Asked &asked, const Error &error) const
{
    return (isNoAnswer(error) || error.messageId == MemoryCharge::nodeIsFull) && asked.attempts < m_limits.attempts;
}

void EvaluationRun::answer(std::size_t number, int attempt, QueryResult result)
{
    constexpr Millis firstPause{1'000}, longestPause{4'000};
    std::vector<std::size_t> done;
    {
        const std::lock_guard lock(m_mutex);
        Asked &asked = m_asked[number];
        if (asked.isAnswered || asked.attempts != attempt)
            return; // it was late
        const Millis again = m_clock.now() + std::min(longestPause, firstPause * (1 << (attempt - 1)));
        if (result.error && isWorthRepeating(asked, *result.error) && again < m_deadline) {
            asked.askAt = again;
            return;
        }
        asked.isAnswered = true;
        asked.budget = {};
        const auto shared = std::make_shared<const QueryResult>(std::move(result));
        for (const std::size_t rule : asked.rules) {
            m_waiting[rule].answers.emplace(asked.query.refId, shared);
            if (--m_waiting[rule].missing == 0)
                done.push_back(rule);
        }
    }
    finish(std::move(done));
    --m_open;
}

void EvaluationRun::finish(std::vector<std::size_t> rules)
{
    std::vector<std::pair<std::size_t, Answers>> answers;
    {
        const std::lock_guard lock(m_mutex);
        for (const std::size_t rule : rules)
            answers.emplace_back(rule, std::exchange(m_waiting[rule].answers, {}));
    }
    const std::lock_guard lock(m_telling);
    for (auto &[rule, results] : answers) {
        if (!m_isClosed)
            m_onAnswered(m_rules[rule], m_tick, std::move(results));
    }
}

void EvaluationRun::close()
{
    *m_isUnwanted = true;
    const std::lock_guard lock(m_telling);
    m_isClosed = true;
}

bool EvaluationRun::follow()
{
    const bool isLate = m_clock.now() >= m_deadline;
    std::vector<std::pair<std::size_t, int>> late;
    bool asksAgain = false;
    {
        const std::lock_guard lock(m_mutex);
        for (std::size_t number = 0; number < m_asked.size(); ++number) {
            Asked &asked = m_asked[number];
            if (asked.isAnswered)
                continue;
            if (isLate)
                late.emplace_back(number, asked.attempts = m_limits.attempts + 1); // nothing that comes counts any more
            else
                asksAgain = asksAgain || (asked.askAt && asked.attempts > 0 && *asked.askAt <= m_clock.now());
        }
    }
    if (isLate)
        *m_isUnwanted = true;
    for (const auto &[number, attempt] : late) {
        QueryResult result;
        result.error =
            Error{ErrorCode::Timeout, u"the data source did not answer within %1 s"_s.arg(m_limits.timeout.count() / 1'000.0), {}, {}};
        answer(number, attempt, std::move(result));
    }
    return asksAgain;
}

} // namespace mdash
