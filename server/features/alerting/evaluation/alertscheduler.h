#pragma once

#include "features/alerting/evaluation/evaluationqueue.h"
#include "features/alerting/evaluation/evaluationrun.h"
#include "features/alerting/evaluation/grouporder.h"
#include "features/alerting/evaluation/shardcoordinator.h"
#include "platform/work/work.h"

namespace mdash {

/// Starts due evaluations and times out late ones. It never uses the database. Use from one thread unless noted otherwise.
class AlertScheduler
{
public:
    /// Queues a job for an evaluation thread. Callable from any thread.
    using Post = std::function<void(std::function<void()>)>;

    AlertScheduler(ShardCoordinator::Caches caches, EvaluationMode mode, EvaluationRun::Limits limits, const BootClock &clock, Post post);
    ~AlertScheduler() { close(); }

    /// Call a few times a second.
    void run();
    /// Starts no more evaluations and ignores late responses. Jobs already posted still run.
    void close();
    /// Schedules the recording of a rule's pending results. Callable from any thread.
    void schedulePersist(std::shared_ptr<TrackedRule> rule);

private:
    using Rules = std::vector<EvaluationRun::Rule>;
    using DueRules = std::map<TimePoint, std::vector<Rules>, std::greater<>>; // the groups by evaluation time, latest first
    using Skip = EvaluationMetrics::Skip;
    /// The ordered rules of one evaluation of a group.
    struct Stages
    {
        std::map<std::size_t, Rules> waiting{}; // used by the thread that ends a stage
        std::atomic<std::size_t> running{0};
    };

    [[nodiscard]] std::optional<TimePoint> dueTickOf(const TrackedRule &rule, TimePoint now) const;
    [[nodiscard]] bool owns(const TrackedRule &rule) const;
    [[nodiscard]] DueRules dueRules(TimePoint now) const;
    /// How many evaluations of past evaluation times may start in this second.
    [[nodiscard]] std::size_t catchUpAllowance() const;
    /// Retries and times out the queries of running evaluations.
    void followRuns();
    void adoptPeerResults();
    /// Marks @p rule as running. Returns false if it was not idle, or if @p isBlocked by its group.
    [[nodiscard]] bool claim(TrackedRule &rule, TimePoint tick, TimePoint dueAt, bool isBlocked);
    [[nodiscard]] bool isLeftToOthers(const EvaluationRun::Rule &rule, const GroupPosition &position, TimePoint tick) const;
    void countSkipped(Skip reason, qint64 count = 1);
    void skip(const EvaluationRun::Rule &rule, Skip reason);
    /// Claims the rules of @p group that this node evaluates, and appends those that can start now to @p ready. Returns how many it
    /// claimed.
    std::size_t claimGroup(const Rules &group, TimePoint tick, TimePoint dueAt, Rules &ready);
    /// The rules of the next stage. The last of them to finish begins the stage after it.
    [[nodiscard]] Rules takeStage(const std::shared_ptr<Stages> &stages);

    // Callable from any thread:
    void enqueue(Rules rules);
    void noteDurations(const EvaluationRun::Rule &rule, Millis took, const EvaluationRun::Results &results);
    void leaveQueue(const EvaluationRun::Rule &rule);
    void scheduleAdmission();
    void admit();
    /// Handles a rule that was changed, deleted, given up or refused while it waited. Returns false for any other.
    [[nodiscard]] bool divertIfOutdated(const EvaluationRun::Rule &rule);
    void markIfBilled(const PreparedRule &rule) const;
    [[nodiscard]] bool runsOnEveryNode(const TrackedRule &rule) const { return m_mode == EvaluationMode::All && !rule.rule()->isBilled; }
    /// Ends the rule's wait, and returns its evaluation time.
    [[nodiscard]] TimePoint takeTurn(const EvaluationRun::Rule &rule);
    void begin(TimePoint tick, Rules rules);
    /// Gives @p error to the rules that wait for an unreachable data source, which would otherwise time out one after the other.
    void failWaiting(const AlertSource &source, const Error &error);
    void scheduleEvaluation(const EvaluationRun::Rule &rule, TimePoint tick, EvaluationRun::Results results);
    void evaluate(const EvaluationRun::Rule &rule, TimePoint tick, const EvaluationRun::Results &responses);
    void evaluateInTurns(const EvaluationRun::Rule &rule, TimePoint tick, QueryResults results);
    /// @p error is that of the query that caused @p outcome to be an error.
    void handleOutcome(const EvaluationRun::Rule &rule, AlertOutcome outcome, const std::optional<Error> &error);
    /// If it fails, the rule is not evaluated.
    [[nodiscard]] Work workOf(const EvaluationRun::Rule &rule, TimePoint tick);
    /// A metric that an earlier rule of the group could not record makes @p result of a recording rule incomplete too.
    void passOnIncompleteness(const EvaluationRun::Rule &rule, QueryResult &result);
    /// Defers @p outcome, whose query got no response, until the cause of the failure is known. @p error is set if it was sent.
    void diagnose(const EvaluationRun::Rule &rule, AlertOutcome outcome, const std::optional<Error> &error);
    /// First finds out which series were written at the times @p past, so that those that have ended get a stale marker.
    void writeSamples(const EvaluationRun::Rule &rule, const AlertOutcome &outcome, std::set<TimePoint> past);
    /// Queues a query for each replica that @p outcome did not wait for. Its result counts at the rule's next evaluation.
    void askLateServers(const EvaluationRun::Rule &rule, const AlertOutcome &outcome);
    void beginLate(EvaluationRun::Rule rule);
    void evaluateLate(const EvaluationRun::Rule &rule, TimePoint tick, const EvaluationRun::Results &responses);
    void scheduleFinish(const EvaluationRun::Rule &rule, AlertOutcome outcome);
    void finish(const EvaluationRun::Rule &rule, AlertOutcome outcome);
    void persistResults(const std::shared_ptr<TrackedRule> &rule);

    ShardCoordinator::Caches m_caches;
    const EvaluationMode m_mode;
    const EvaluationRun::Limits m_limits;
    const BootClock &m_clock;
    const Millis m_startedAt = m_clock.now();
    const Post m_post;
    TimePoint m_polledAt{}; // by the database's clock
    TimePoint m_frozeAt{}; // the last poll before a pause that was too short for a takeover, but may have lasted a whole interval
    mutable std::mutex m_mutex; // guards the members below
    std::vector<std::shared_ptr<EvaluationRun>> m_runs;
    EvaluationQueue m_queue{m_limits};
    bool m_isAdmissionScheduled = false, m_isClosed = false;
};

} // namespace mdash
