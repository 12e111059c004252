#pragma once

#include "features/alerting/evaluation/localrulestate.h"
#include "features/alerting/evaluation/replicaoutcome.h"
#include "features/alerting/states/evaluationreport.h"

#include <atomic>
#include <list>
#include <mutex>

namespace mdash {

struct WrittenSeries;

/// One rule on this node: its latest results and its state. Thread-safe.
///
/// The shard's owner applies each result at once. Another node that evaluates the rule applies its results only after resultsRetention. In
/// a takeover it can thus continue exactly from the stored state, and after a database outage it can stand in for the owner.
class TrackedRule
{
public:
    static constexpr Millis resultsRetention{45'000}; // longer than a takeover
    static constexpr Millis maxBackoff{300'000};

    explicit TrackedRule(PreparedRulePtr rule, BacklogBudget &budget = BacklogBudget::ofProcess())
        : m_shard(rule->schedule.shard), m_budget(budget), m_schedule(rule->schedule), m_isPaused(rule->rule.isPaused),
          m_rule(std::move(rule)), m_sameSemanticsSince(m_rule->rule.version)
    {}

    [[nodiscard]] PreparedRulePtr rule() const;
    [[nodiscard]] int shard() const { return m_shard; }
    /// Call when the rule was changed but stays in its shard. Results of the older version are discarded.
    void change(PreparedRulePtr rule);

    /// The latest evaluation time up to @p now, unless its evaluation has begun or the rule is paused.
    [[nodiscard]] std::optional<TimePoint> dueTick(TimePoint now) const;
    /// As dueTick(), but first the times that the stored state lacks, one after the other and at most six.
    [[nodiscard]] std::optional<TimePoint> nextMissedTick(TimePoint now) const;
    /// Now means that the rule must be evaluated; then call admit(), and add() or drop(). Done means that it already was. Otherwise the
    /// evaluation is skipped, because the previous one is still running (Busy) or waiting for its turn (Waiting).
    enum class Begin { Now, Done, Busy, Waiting };
    /// @p dueAt is later than @p tick if the evaluation is caught up.
    [[nodiscard]] Begin begin(TimePoint tick, TimePoint dueAt = {});
    /// Call when it is the rule's turn. Returns the latest evaluation time, so that a rule that had to wait gets fresh data.
    TimePoint admit(TimePoint now);
    /// One interval after the last admit(), or @p dueAt if there was none.
    [[nodiscard]] TimePoint nextTurn(TimePoint dueAt) const;
    /// It also waits while it has no connection, but not while earlier rules of its group run.
    void setWaiting(bool isWaiting);
    /// How many evaluation times have passed unnoticed between the last begin() and @p tick.
    [[nodiscard]] qint64 ticksBefore(TimePoint tick) const;
    /// Another node has evaluated the rule up to @p time.
    void skipTo(TimePoint time);
    struct Activity
    {
        bool isRunning = false; // from begin() to add() or drop()
        bool isWaiting = false; // for its turn or a connection
        bool isOverloaded = false; // its current or last evaluation has waited for a whole interval
        bool hasFailedAtPeer = false;
        std::string incompleteSource{}; // the data source of its last result, if that was incomplete
        int timeouts = 0; // of its latest evaluations, in a row
        std::shared_ptr<const UnstoredRule> unstored{}; // while its writes back off
    };
    [[nodiscard]] Activity activity() const;
    void add(const PreparedRulePtr &rule, AlertOutcome outcome);
    void drop();
    /// Adds the result of a peer. Returns false if this node has one of that time or later, or if the peer has failed.
    [[nodiscard]] bool adopt(int ruleVersion, AlertOutcome outcome);
    /// How long the latest evaluation waited for its data, in ms. Negative before the first evaluation.
    [[nodiscard]] qint64 durationMs() const { return m_durationMs; }
    void setDuration(Millis duration, std::size_t slowestQuery, bool hasTimedOut);
    /// Its only data source, or the slowest one if that evaluation was overloaded. Otherwise empty.
    [[nodiscard]] std::string slowestSource() const;

    /// The shard's owner has recorded up to @p evaluatedTo.
    void setShardEvaluatedTo(TimePoint evaluatedTo) { m_shardEvaluatedTo = evaluatedTo; }
    /// Applies the buffered results in memory. During a write, they stay buffered.
    void applyResults(const NotificationConfig &config);
    /// Whether the stored state is a better starting point for this node's results than what it has. Then call follow().
    [[nodiscard]] bool needsStoredState() const { return !m_isHeld && m_mayDiffer && m_computedTo.load() <= m_shardEvaluatedTo.load(); }
    /// As acquire(), for a rule that another node records.
    void follow(std::optional<AlertRuleState> state, TimePoint evaluatedTo);
    /// Whether this node's own evaluations show that the instance still fires. Never waits.
    [[nodiscard]] bool isStillFiring(const std::string &labelsHash);
    /// Frees the results and the state of a rule that this node no longer evaluates.
    void clear();

    // While this node owns the shard, or did so until its lease expired in a database outage:
    [[nodiscard]] bool isHeld() const { return m_isHeld; }
    /// @p state is the stored state, or nullopt if there is none. The rule is recorded up to @p evaluatedTo.
    void acquire(std::optional<AlertRuleState> state, TimePoint evaluatedTo);
    /// Continues from what the last owner could not store, if that is still current. Call after acquire().
    void inherit(const AlertRuleState &stored, const Handover &handover);
    /// Nullopt if all alerts that have fired are stored.
    [[nodiscard]] std::optional<Handover> handOver();
    void release();
    /// The newest state, stored or not. Empty unless the rule is held.
    [[nodiscard]] AlertInstances instances();
    /// AlertRuleState::version as this node last read or wrote it.
    [[nodiscard]] qint64 storedVersion() const { return m_storedVersion; }
    /// Call when a write was skipped or has failed because of the database. takePutOff() then returns true once.
    void putOff() { m_isPutOff = true; }
    [[nodiscard]] bool takePutOff() { return m_isPutOff.exchange(false); }
    [[nodiscard]] bool hasUnrecordedResults() const { return m_newestResult.load() > m_appliedTo.load(); }

    /// Whether its alerts are still in the groups of other policies or contact points. findChange() then moves them without waiting for an
    /// evaluation, which may be hours away.
    [[nodiscard]] bool mustRegroup(qint64 configVersion);

    enum class Change {
        OwnRows, // no other rule has them
        Groups, // also the groups of its alerts
        Retry, // the last write has failed because of this rule
    };
    /// Call after applyResults(). Says what must be written, if anything. Also ends the alerts of a paused rule.
    [[nodiscard]] std::optional<Change> findChange(qint64 configVersion, bool isConfigReadable, TimePoint now);
    /// All unstored changes. They refer to the state, which stays as it is until endWrite() or abandonWrite().
    [[nodiscard]] std::optional<StateWrite> beginWrite(const ShardLease &lease, NotificationConfigPtr config);
    /// Call if @p write has failed although the database works. If the rule must now back off, returns the write that shows the error.
    [[nodiscard]] std::optional<StateWrite> blame(const StateWrite &write, const Error &error, Millis bootTime);
    /// After Fenced, this node's state was stale; acquire() it again.
    void endWrite(const StateWrite &write, StateClaim claim);
    /// The changes wait for the next attempt.
    void abandonWrite();
    /// The time of the newest result that this node has, its own or not.
    [[nodiscard]] TimePoint newestResult() const { return std::max(m_newestResult.load(), m_computedTo.load()); }
    /// All results up to this time have been recorded.
    [[nodiscard]] TimePoint recordedTo() const;
    /// As recordedTo(), but includes the evaluations that its last one has displaced.
    [[nodiscard]] TimePoint settledTo() const;
    /// Whether the buffered result of @p tick matches the state that the owner wrote for an instance. Nullopt if this node cannot determine
    /// that.
    [[nodiscard]] std::optional<bool> isConsistent(TimePoint tick, const std::string &labelsHash, AlertState written) const;

    /// The series that a recording rule last wrote. Null before its first write on this node.
    [[nodiscard]] std::shared_ptr<const WrittenSeries> written() const;
    void setWritten(std::shared_ptr<const WrittenSeries> written);

    ReplicaMemory replicas;

private:
    struct BufferedResult
    {
        AlertOutcome outcome;
        TimePoint busyTo{}; // the latest earlier tick that was skipped because the rule's query was still running
        Millis waited{0}; // for its turn
    };
    struct Retry
    {
        std::optional<Millis> failingSince{}; // by the boot clock
        int failures = 0; // that it has backed off from, in a row
        TimePoint at{}; // nothing is written for earlier ticks, unless the rule changes
        int ruleVersion = 0; // that failed
        bool isPermanent = false; // the database has refused the data
    };
    /// Applying a result has used up its CPU time. That holds up other rules, so it is not tried again at once.
    struct Pause
    {
        Error error;
        TimePoint until;
        int ruleVersion = 0;
    };
    /// The oldest result, if it is at least @p age older than the newest.
    [[nodiscard]] std::optional<BufferedResult> takeResult(const PreparedRulePtr &rule, Millis age);
    void apply(const PreparedRule &rule, const BufferedResult &result, const NotificationConfig &config);
    /// Returns the last result that it applied.
    std::optional<BufferedResult> advanceState(const PreparedRulePtr &rule, const NotificationConfig &config);
    [[nodiscard]] Millis gapBefore(const BufferedResult &result, const EvaluationSchedule &schedule) const;
    void load(AlertRuleState stored, TimePoint evaluatedTo);
    [[nodiscard]] bool hasUnrecordedPendingTime() const;
    [[nodiscard]] bool hasStaleGroups(qint64 configVersion) const;
    void setUnstored(std::shared_ptr<const UnstoredRule> unstored);

    const int m_shard;
    BacklogBudget &m_budget;
    mutable std::mutex m_mutex; // guards the members of this block; held only briefly
    EvaluationSchedule m_schedule; // with the next two, all that the passes over all rules read each second; copies of m_rule's
    bool m_isPaused;
    TimePoint m_startedTick{};
    PreparedRulePtr m_rule;
    TimePoint m_busyTo{}, m_busyToAtStart{}; // see BufferedResult
    TimePoint m_claimedTick{}, m_dueAt{}; // of the running evaluation
    TimePoint m_admittedAt{};
    std::size_t m_slowestQuery = SIZE_MAX;
    Activity m_activity;
    std::list<BufferedResult> m_results; // not applied yet, oldest first
    std::shared_ptr<const WrittenSeries> m_written;

    std::mutex m_stateMutex; // guards the members of this block; held while results are applied, but never during a database call
    std::unique_ptr<LocalRuleState> m_state;
    AlertRuleState m_stored; // without its instances
    Retry m_retry;
    std::unique_ptr<Pause> m_pause;
    std::list<BufferedResult> m_lastResult; // at most one, while it is unstored; needed again if the stored state replaces this node's
    bool m_isWriting = false;
    TimePoint m_inheritedTick{};
    TimePoint m_regroupsAt{}; // when findChange() last asked for a write that only regroups

    std::atomic<bool> m_isHeld{false}, m_isPutOff{false};
    std::atomic<bool> m_hasOtherRoutes{false}; // than at the last write
    std::atomic<bool> m_mayDiffer{true}; // m_state is missing, or was computed from other results than the stored state
    std::atomic<TimePoint> m_newestResult{TimePoint()}, m_computedTo{TimePoint()}, m_appliedTo{TimePoint()};
    std::atomic<TimePoint> m_shardEvaluatedTo{TimePoint()};
    std::atomic<TimePoint> m_displacedTo{TimePoint()}; // the ticks from the newest result up to this one will have none
    std::atomic<qint64> m_storedVersion{0};
    std::atomic<qint64> m_durationMs{-1};
    std::atomic<int> m_sameSemanticsSince; // since this version only texts and receivers were edited
};

} // namespace mdash
