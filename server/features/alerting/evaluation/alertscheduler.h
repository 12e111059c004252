#pragma once

#include "features/alerting/evaluation/evaluationrun.h"
#include "features/alerting/evaluation/shardcoordinator.h"

namespace mdash {

/// Starts due evaluations and times out late ones. Use from one thread unless noted otherwise.
class AlertScheduler
{
public:
    /// Queues a job for an evaluation thread. Callable from any thread.
    using Post = std::function<void(std::function<void(EvaluationContext &)>)>;

    AlertScheduler(ShardCoordinator::Caches caches, EvaluationMode mode, EvaluationRun::Limits limits, const BootClock &clock, Post post);
    ~AlertScheduler() { close(); }

    /// Call a few times a second.
    void run();
    /// Starts no more evaluations and ignores late responses. Jobs already posted still run.
    void close();
    /// Schedules the recording of a rule's pending results. Callable from any thread.
    void schedulePersist(std::shared_ptr<TrackedRule> rule);

private:
    using DueRules = std::map<TimePoint, RuleRegistry::Rules, std::greater<>>; // by evaluation time, latest first
    [[nodiscard]] DueRules dueRules(TimePoint now) const;
    /// How many evaluations of past evaluation times may start in this second.
    [[nodiscard]] std::size_t catchUpAllowance() const;
    /// Marks the rules as running, and returns those that were idle.
    [[nodiscard]] std::vector<EvaluationRun::Rule> claim(const RuleRegistry::Rules &rules, TimePoint tick, TimePoint dueAt);
    void begin(TimePoint tick, TimePoint dueAt, std::vector<EvaluationRun::Rule> rules);
    void scheduleEvaluation(const EvaluationRun::Rule &rule, TimePoint tick, EvaluationRun::Results results);
    /// Defers @p outcome, whose query got no response, until the cause of the failure is known.
    void diagnose(const EvaluationRun::Rule &rule, AlertOutcome outcome);
    void writeSamples(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationContext &context);
    void scheduleFinish(const EvaluationRun::Rule &rule, AlertOutcome outcome);
    void finish(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationContext &context);
    void persistResults(TrackedRule &rule, EvaluationContext &context);

    ShardCoordinator::Caches m_caches;
    const EvaluationMode m_mode;
    const EvaluationRun::Limits m_limits;
    const BootClock &m_clock;
    const Post m_post;
    TimePoint m_polledAt{}; // by the database's clock
    std::vector<std::shared_ptr<EvaluationRun>> m_runs;
};

} // namespace mdash
