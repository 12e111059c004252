// How AlertScheduler gets the results of slow replicas without waiting for them.

#include "features/alerting/evaluation/alertscheduler.h"

#include "features/alerting/evaluation/serieswriter.h"

namespace mdash {

void AlertScheduler::askLateServers(const EvaluationRun::Rule &rule, const AlertOutcome &outcome)
{
    const std::vector<ServerId> servers = rule.tracked->replicas.follow(outcome);
    if (servers.empty())
        return;
    std::unique_lock lock(m_mutex);
    for (const ServerId server : servers)
        m_queue.add({.tracked = rule.tracked, .rule = rule.rule, .waitsSince = outcome.tick, .lateServer = server}, {m_limits.timeout});
    lock.unlock();
    scheduleAdmission();
}

void AlertScheduler::beginLate(EvaluationRun::Rule rule)
{
    const AlertRule &definition = rule.rule->rule;
    const auto now = m_caches.time.now();
    if (!now || rule.tracked->rule() != rule.rule || m_caches.ruleRegistry.find(definition.orgId, definition.uid) != rule.tracked) {
        rule.tracked->replicas.end(rule.lateServer.value_or(ServerId()), nullptr);
        return leaveQueue(rule);
    }
    const auto onResults = [this, startedAt = m_clock.now()](const EvaluationRun::Rule &asked, TimePoint tick,
                                                             EvaluationRun::Results results) {
        const bool hasTimedOut = std::ranges::any_of(
            results, [](const auto &each) { return each.second->error && each.second->error->code == ErrorCode::Timeout; });
        std::unique_lock lock(m_mutex);
        m_queue.adapt(asked, m_clock.now() - startedAt, hasTimedOut);
        lock.unlock();
        m_post(std::bind_front(&AlertScheduler::evaluateLate, this, asked, tick, std::move(results)));
        leaveQueue(asked);
    };
    const TimePoint tick = rule.rule->schedule.newest(*now);
    const auto run = std::make_shared<EvaluationRun>(tick, Rules{std::move(rule)}, m_limits, m_clock, onResults);
    std::unique_lock lock(m_mutex);
    if (m_isClosed)
        return;
    m_runs.push_back(run);
    lock.unlock();
    run->runQueries(m_caches.shared.queries);
}

void AlertScheduler::evaluateLate(const EvaluationRun::Rule &rule, TimePoint tick, const EvaluationRun::Results &responses)
{
    const ServerId server = rule.lateServer.value_or(ServerId());
    const auto step = [this, rule, tick, responses, server] {
        const auto late = std::make_shared<const ServerOutcome>(evaluateServer(*rule.rule, tick, responses.copied(), server));
        const bool isCurrent = rule.tracked->rule() == rule.rule;
        rule.tracked->replicas.end(server, isCurrent ? late : nullptr);
        if (isCurrent && rule.rule->settings.recording && late->failure == ServerOutcome::Failure::None)
            SeriesWriter(m_caches.shared, rule.tracked, rule.rule).writeLate(*late);
    };
    const auto onFailure = [tracked = rule.tracked, server](const Error &) { tracked->replicas.end(server, nullptr); };
    Work(rule.rule->workLabel, onFailure).run([&] { m_caches.shared.executor(step); });
}

} // namespace mdash
