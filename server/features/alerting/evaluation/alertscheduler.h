#pragma once

#include "features/alerting/evaluation/alertkeeper.h"
#include "features/alerting/evaluation/evaluationrun.h"

namespace mdash {

/// Begins the evaluations that are due and ends those that are late. One thread, but for what says otherwise.
class AlertScheduler
{
public:
    /// Runs a job soon on a thread of evaluation. Any thread.
    using Post = std::function<void(std::function<void(EvaluationGraph &)>)>;

    AlertScheduler(AlertKeeper::Knowledge knowledge, EvaluationMode mode, EvaluationRun::Limits limits, const BootClock &clock, Post post);
    ~AlertScheduler() { close(); }

    /// A few times a second.
    void run();
    /// Begins nothing any more, and hears no late answers. What was posted still runs.
    void close();
    /// Has recorded what there is to record of a rule, soon. Any thread.
    void settleSoon(std::shared_ptr<TrackedRule> rule);

private:
    void begin(qint64 tick, qint64 dueAt, std::vector<EvaluationRun::Rule> rules);
    void judgeSoon(const EvaluationRun::Rule &rule, qint64 tick, EvaluationRun::Answers answers);
    /// Has @p outcome, whose query got no answer, count once it is known who is to blame.
    void inquire(const EvaluationRun::Rule &rule, AlertOutcome outcome);
    void writeSamples(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationGraph &graph);
    void finishSoon(const EvaluationRun::Rule &rule, AlertOutcome outcome);
    void finish(const EvaluationRun::Rule &rule, AlertOutcome outcome, EvaluationGraph &graph);
    void settle(TrackedRule &rule, EvaluationGraph &graph);

    AlertKeeper::Knowledge m_knowledge;
    const EvaluationMode m_mode;
    const EvaluationRun::Limits m_limits;
    const BootClock &m_clock;
    const Post m_post;
    qint64 m_lookedAt = 0; // by the database's clock
    std::vector<std::shared_ptr<EvaluationRun>> m_runs;
};

} // namespace mdash
