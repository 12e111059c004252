#pragma once

#include "features/alerting/evaluation/alertrecorder.h"

#include <atomic>
#include <list>
#include <mutex>

namespace mdash {

struct WrittenSeries;

/// One rule on this node: its latest results and, while the node owns its shard, its state. Thread-safe.
class TrackedRule
{
public:
    static constexpr Millis resultsRetention{300'000}; // on a node that does not or cannot record
    static constexpr Millis maxBackoff{300'000};
    static constexpr Millis valueWriteInterval{60'000};

    explicit TrackedRule(PreparedRulePtr rule)
        : m_shard(rule->schedule.shard), m_rule(std::move(rule)), m_sameSemanticsSince(m_rule->rule.version)
    {}

    [[nodiscard]] PreparedRulePtr rule() const;
    [[nodiscard]] int shard() const { return m_shard; }
    /// Call when the rule was changed but stays in its shard. Results of the older version are discarded.
    void change(PreparedRulePtr rule);

    /// The latest evaluation time up to @p now, unless its evaluation has begun or the rule is paused.
    [[nodiscard]] std::optional<TimePoint> dueTick(TimePoint now) const;
    /// Now means that the rule must be evaluated for the tick; then call add() or drop(). Done means that it already was. Busy means that
    /// an evaluation is still running, and counts as a missed evaluation.
    enum class Begin { Now, Done, Busy };
    [[nodiscard]] Begin begin(TimePoint tick);
    void add(const PreparedRulePtr &rule, AlertOutcome outcome);
    void drop();
    /// How long the latest evaluation waited for its data, in ms. Negative before the first evaluation.
    [[nodiscard]] qint64 durationMs() const { return m_durationMs; }
    void setDuration(Millis duration) { m_durationMs = duration.count(); }

    // While this node owns the shard:
    [[nodiscard]] bool isHeld() const { return m_isHeld; }
    /// @p state is the stored state, or nullopt if there is none. The rule is recorded up to @p evaluatedTo.
    void acquire(std::optional<AlertRuleState> state, TimePoint evaluatedTo);
    /// Returns false while a write is in progress; try again later.
    bool release();
    /// A copy of the latest state.
    [[nodiscard]] AlertInstances instances()
    {
        const std::lock_guard lock(m_persistMutex);
        return m_ownedState ? m_ownedState->instances : AlertInstances();
    }

    enum class PersistResult {
        Done, // nothing is left to record
        Fenced, // this node's state was stale; acquire() it again
        RetryLater, // the database is unavailable
        Failed, // the state cannot be stored: the rule shows that error, and its results are dropped until the next attempt
    };
    /// Applies the buffered results in order and records the changes.
    [[nodiscard]] PersistResult persistResults(const ShardLease &lease, AlertRecorder &recorder, const NotificationConfig &config,
                                               TimePoint now);
    /// Call instead of persistResults() if its inputs cannot be read because of the permanent error @p error.
    [[nodiscard]] PersistResult reject(const ShardLease &lease, AlertRecorder &recorder, const Error &error);
    /// All results up to this time have been recorded.
    [[nodiscard]] TimePoint recordedTo() const;
    /// Whether the buffered result of @p tick matches the state that the owner wrote for an instance. Nullopt if this node cannot determine
    /// that.
    [[nodiscard]] std::optional<bool> isConsistent(TimePoint tick, const std::string &labelsHash, AlertState written) const;
    /// Drops results that are no longer needed. The shard's owner has recorded up to @p evaluatedTo.
    void forget(TimePoint now, TimePoint evaluatedTo);

    /// The series that a recording rule last wrote. Null before its first write on this node.
    [[nodiscard]] std::shared_ptr<const WrittenSeries> written() const;
    void setWritten(std::shared_ptr<const WrittenSeries> written);

private:
    struct OwnedState
    {
        AlertRuleState state; // as stored, without its instances
        AlertInstances instances;
        std::set<std::string> unwritten; // instance hashes
        bool hasChanges = false; // changes whose write can be deferred: values, texts, Normal instances
        int rejections = 0; // consecutive "unavailable" errors although the database accepted another write
        int failures = 0; // consecutive failures
        TimePoint retryAt{}; // results of earlier ticks are dropped, unless the rule changes
        int failedVersion = 0; // the rule version that failed
    };
    /// The inputs of one persistResults() call.
    struct WriteContext
    {
        PreparedRulePtr rule;
        const ShardLease &lease;
        AlertRecorder &recorder;
        const NotificationConfig &config;
    };
    [[nodiscard]] std::optional<AlertOutcome> takeResult();
    [[nodiscard]] bool shouldRecord(const WriteContext &writeContext, const AlertStateUpdate &update, TimePoint tick) const;
    Result<bool> apply(const WriteContext &writeContext, AlertStateUpdate update, TimePoint tick);
    /// The next result that is not recorded yet and does not fall within a backoff.
    [[nodiscard]] std::optional<AlertOutcome> takeDueResult(const AlertRule &rule);
    PersistResult ended(const Result<bool> &applied);
    PersistResult ended(const WriteContext &writeContext, const Result<bool> &applied, TimePoint tick);
    PersistResult backOff(const PreparedRule &prepared, const ShardLease &lease, AlertRecorder &recorder, const Error &error,
                          TimePoint tick);

    const int m_shard;
    mutable std::mutex m_mutex; // guards the next five members; held only briefly
    PreparedRulePtr m_rule;
    TimePoint m_startedTick{};
    bool m_isRunning = false;
    std::list<AlertOutcome> m_results; // not yet recorded by this node, oldest first
    std::shared_ptr<const WrittenSeries> m_written;

    std::mutex m_persistMutex; // guards m_ownedState; held during database calls
    std::optional<OwnedState> m_ownedState;
    std::atomic<bool> m_isHeld{false};
    std::atomic<TimePoint> m_appliedTo{TimePoint()};
    std::atomic<qint64> m_durationMs{-1};
    std::atomic<int> m_sameSemanticsSince; // since this version only texts and receivers were edited, so timers continue
};

} // namespace mdash
