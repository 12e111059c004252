#pragma once

#include "features/alerting/evaluation/alertrecorder.h"

#include <atomic>
#include <deque>
#include <mutex>

namespace mdash {

struct WrittenSeries;

/// One rule on this node: its newest results and, while the node holds its shard, how things stand. Thread-safe.
class TrackedRule
{
public:
    static constexpr Millis resultsKeptFor{300'000}; // by a node that does not record, or cannot
    static constexpr Millis longestBackoff{300'000};
    static constexpr Millis valuesWrittenEvery{60'000};

    explicit TrackedRule(PreparedRulePtr rule) : m_rule(std::move(rule)), m_meansSameSince(m_rule->rule.version) {}

    [[nodiscard]] PreparedRulePtr rule() const;
    /// The rule was changed, but for its shard: what the older one gave does not count any more.
    void change(PreparedRulePtr rule);

    /// True if the rule is to be evaluated for @p tick now; then call add() or drop(). False if it was, or while an evaluation runs;
    /// the latter counts as missed.
    enum class Begin { Now, Done, Busy };
    [[nodiscard]] Begin begin(qint64 tick);
    void add(const PreparedRulePtr &rule, AlertOutcome outcome);
    void drop();
    /// How long the newest evaluation waited for its data, ms; negative before the first one.
    [[nodiscard]] qint64 tookMs() const { return m_tookMs; }
    void setTook(Millis took) { m_tookMs = took.count(); }

    // While this node holds the shard:
    [[nodiscard]] bool isHeld() const { return m_isHeld; }
    /// @p state is what the database has, null if nothing; the rule is recorded up to @p evaluatedTo.
    void hold(std::optional<AlertRuleState> state, qint64 evaluatedTo);
    /// False while something is recorded: try again.
    bool release();

    enum class Settled {
        Done, // nothing is left to record
        Fenced, // what this node knew is old; hold() it anew
        Later, // the database does not answer
        Failed, // the state cannot be stored: the rule shows that error, and its results are dropped until the next attempt
    };
    /// Applies the results that came, in their order, and records what they change.
    [[nodiscard]] Settled settle(const ShardHold &hold, AlertRecorder &recorder, const NotificationConfig &config, qint64 now);
    /// In place of settle(), when what it needs cannot be read for the lasting reason @p error.
    [[nodiscard]] Settled reject(const ShardHold &hold, AlertRecorder &recorder, const Error &error);
    /// No result up to here is missing in what was recorded.
    [[nodiscard]] qint64 recordedTo() const;
    /// Whether the kept result of @p tick fits what the holder has written of an instance; nullopt if this node cannot tell.
    [[nodiscard]] std::optional<bool> agrees(qint64 tick, const std::string &labelsHash, AlertState written) const;
    /// Forgets results that nobody will need: the shard's holder has recorded up to @p evaluatedTo.
    void forget(qint64 now, qint64 evaluatedTo);

    /// What a recording rule last wrote; null before its first write on this node.
    [[nodiscard]] std::shared_ptr<const WrittenSeries> written() const;
    void setWritten(std::shared_ptr<const WrittenSeries> written);

private:
    struct Held
    {
        AlertRuleState state; // as in the database, without its instances
        AlertInstances instances;
        std::set<std::string> unwritten; // hashes of instances
        bool hasNews = false; // that may wait: values, texts, Normal instances
        int refusals = 0; // in a row, reported as an unavailable database although it accepted another write
        int failures = 0; // in a row
        qint64 retryAt = 0; // results of earlier ticks are dropped, unless the rule changes
        int failedVersion = 0; // of the rule
    };
    /// What one settle() needs.
    struct Writing
    {
        PreparedRulePtr rule;
        const ShardHold &hold;
        AlertRecorder &recorder;
        const NotificationConfig &config;
    };
    [[nodiscard]] std::optional<AlertOutcome> takeResult();
    [[nodiscard]] bool isWorthRecording(const Writing &writing, const AlertProgress &progress, qint64 tick) const;
    Result<bool> apply(const Writing &writing, AlertProgress progress, qint64 tick);
    /// The next result that is neither recorded nor falls into a backoff.
    [[nodiscard]] std::optional<AlertOutcome> takeDueResult(const AlertRule &rule);
    Settled ended(const Result<bool> &applied);
    Settled ended(const Writing &writing, const Result<bool> &applied, qint64 tick);
    Settled backOff(const PreparedRule &prepared, const ShardHold &hold, AlertRecorder &recorder, const Error &error, qint64 tick);

    mutable std::mutex m_mutex; // guards the next five; held for moments only
    PreparedRulePtr m_rule;
    qint64 m_begunTick = 0;
    bool m_isRunning = false;
    std::deque<AlertOutcome> m_results; // not recorded by this node, oldest first
    std::shared_ptr<const WrittenSeries> m_written;

    std::mutex m_settling; // guards m_held; held while the database is asked
    std::optional<Held> m_held;
    std::atomic<bool> m_isHeld{false};
    std::atomic<qint64> m_appliedTo{0};
    std::atomic<qint64> m_tookMs{-1};
    std::atomic<int> m_meansSameSince; // version since which only texts and receivers were edited: timers go on
};

} // namespace mdash
