#include "features/alerting/evaluation/evaluationqueue.h"

namespace mdash {

void EvaluationQueue::add(EvaluationRun::Rule rule)
{
    Line &line = m_lines[{rule.rule->rule.orgId, rule.rule->sourceUids()}];
    const TimePoint since = rule.waitsSince;
    line.waiting.emplace(since, std::move(rule));
}

EvaluationQueue::Rules EvaluationQueue::admit()
{
    Rules admitted;
    for (auto &[sources, line] : m_lines) {
        std::set<std::string_view> sent;
        const auto isSent = [&](const PreparedRule::Query &query) { return sent.contains(query.key); };
        for (auto next = line.waiting.begin(); next != line.waiting.end(); next = line.waiting.erase(next)) {
            const auto &queries = next->second.rule->queries;
            if (line.running >= m_limits.places - line.closed && !std::ranges::all_of(queries, isSent))
                break;
            for (const PreparedRule::Query &query : queries)
                sent.insert(query.key);
            ++line.running;
            admitted.push_back(std::move(next->second));
        }
    }
    return admitted;
}

void EvaluationQueue::adapt(const PreparedRule &rule, Millis took, bool hasTimedOut)
{
    double &closed = m_lines.at({rule.rule.orgId, rule.sourceUids()}).closed;
    const double onePerRound = 1 / (m_limits.places - closed);
    if (hasTimedOut)
        closed += 0.5;
    else
        closed -= took < m_limits.timeout / 4 ? 1 : took < m_limits.timeout * 3 / 4 ? onePerRound : onePerRound / 16;
    closed = std::clamp(closed, 0.0, m_limits.places * 7.0 / 8);
}

bool EvaluationQueue::leave(const PreparedRule &rule)
{
    const auto line = m_lines.find({rule.rule.orgId, rule.sourceUids()});
    const bool isAwaited = !line->second.waiting.empty();
    if (--line->second.running == 0 && !isAwaited && line->second.closed == 0)
        m_lines.erase(line);
    return isAwaited;
}

EvaluationQueue::Rules EvaluationQueue::takeWaitingFor(const AlertSource &source)
{
    Rules taken;
    for (auto &[sources, line] : m_lines) {
        if (sources.first != source.first || !sources.second.contains(source.second))
            continue;
        for (auto &[since, rule] : std::exchange(line.waiting, {}))
            taken.push_back(std::move(rule));
    }
    return taken;
}

} // namespace mdash
