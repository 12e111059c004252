#include "features/alerting/evaluation/evaluationqueue.h"

namespace mdash {

EvaluationQueue::Sources EvaluationQueue::sourcesOf(const EvaluationRun::Rule &rule)
{
    return {rule.rule->rule.orgId, rule.rule->sourceUids(), rule.lateServer};
}

double EvaluationQueue::placesForSlow(const Line &line) const
{
    const double reserved = line.hasQuickRules && line.hasSlowRules && m_limits.places > 1 ? std::max(1, m_limits.places / 8) : 0;
    return m_limits.places - std::max(line.closed, reserved);
}

/// A quick rule would not time out even beside eight times as many others. Each of up to two timeouts sets a rule back by the time that the
/// waiting rules may need, so it still gets its turn.
void EvaluationQueue::add(EvaluationRun::Rule rule, Cost cost)
{
    Line &line = m_lines[sourcesOf(rule)];
    rule.isQuick = cost.timeouts == 0 && cost.took >= Millis(0) && cost.took < m_limits.timeout / 8;
    line.hasQuickRules |= rule.isQuick;
    line.hasSlowRules |= !rule.isQuick && cost.took >= Millis(0);
    const auto rounds = static_cast<qint64>(std::ceil(static_cast<double>(line.slow.size()) / placesForSlow(line)));
    const TimePoint turn = rule.waitsSince + std::min(cost.timeouts, 2) * rounds * m_limits.timeout;
    if (cost.took < Millis(0))
        line.lastFirstTurn = std::max(turn, line.lastFirstTurn.value_or(turn));
    Waiting &waiting = rule.isQuick ? line.quick : line.slow;
    waiting.emplace(turn, std::move(rule));
}

void EvaluationQueue::admit(Line &line, Rules &admitted) const
{
    std::set<std::string_view> sent;
    const auto mayStart = [&](const Waiting &waiting, bool hasPlace) {
        const auto isSent = [&](const PreparedRule::Query &query) { return sent.contains(query.key); };
        return !waiting.empty() &&
               ((hasPlace && line.running < m_limits.places) || std::ranges::all_of(waiting.begin()->second.rule->queries, isSent));
    };
    for (;;) {
        const bool mayQuickStart = mayStart(line.quick, true), maySlowStart = mayStart(line.slow, line.runningSlow < placesForSlow(line));
        if (!mayQuickStart && !maySlowStart)
            return;
        const bool isSlow = maySlowStart && (!mayQuickStart || line.slow.begin()->first < line.quick.begin()->first);
        Waiting &waiting = isSlow ? line.slow : line.quick;
        admitted.push_back(std::move(waiting.extract(waiting.begin()).mapped()));
        for (const PreparedRule::Query &query : admitted.back().rule->queries)
            sent.insert(query.key);
        ++line.running;
        line.runningSlow += isSlow ? 1 : 0;
    }
}

EvaluationQueue::Rules EvaluationQueue::admit()
{
    Rules admitted;
    for (auto &[sources, line] : m_lines)
        admit(line, admitted);
    return admitted;
}

void EvaluationQueue::adapt(const EvaluationRun::Rule &rule, Millis took, bool hasTimedOut)
{
    Line &line = m_lines.at(sourcesOf(rule));
    double &closed = line.closed;
    const double mostClosed = m_limits.places * 7.0 / 8;
    line.futileTimeouts = hasTimedOut && closed == mostClosed ? line.futileTimeouts + 1 : 0;
    const double onePerRound = 1 / (m_limits.places - closed);
    if (hasTimedOut)
        closed += 0.5;
    else
        closed -= took < m_limits.timeout / 4 ? 1 : took < m_limits.timeout * 3 / 4 ? onePerRound : onePerRound / 16;
    const bool awaitsFirstTurn = !line.slow.empty() && line.slow.begin()->first <= line.lastFirstTurn;
    closed = awaitsFirstTurn && line.futileTimeouts >= m_limits.places - mostClosed ? 0 : std::clamp(closed, 0.0, mostClosed);
}

bool EvaluationQueue::leave(const EvaluationRun::Rule &rule)
{
    const auto line = m_lines.find(sourcesOf(rule));
    const bool isAwaited = !line->second.quick.empty() || !line->second.slow.empty();
    line->second.runningSlow -= rule.isQuick ? 0 : 1;
    if (--line->second.running == 0 && !isAwaited && line->second.closed == 0)
        m_lines.erase(line);
    return isAwaited;
}

EvaluationQueue::Rules EvaluationQueue::takeWaitingFor(const AlertSource &source)
{
    Rules taken;
    for (auto &[sources, line] : m_lines) {
        const auto &[orgId, uids, lateServer] = sources;
        if (orgId != source.first || !uids.contains(source.second) || lateServer)
            continue;
        line.slow.merge(line.quick);
        for (auto &[since, rule] : std::exchange(line.slow, {}))
            taken.push_back(std::move(rule));
    }
    return taken;
}

} // namespace mdash
