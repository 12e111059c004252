#pragma once

#include "features/alerting/evaluation/preparedrule.h"

namespace mdash {

/// The result of one evaluation of a rule, independent of earlier states. Kept small, because nodes that do not record buffer several.
struct AlertOutcome
{
    /// The maximum number of instances per rule.
    static constexpr std::size_t maxInstances = 10'000;

    enum class Condition { Normal, Alerting, NoData };
    /// What one replica says about a series. If they differ, the last one counts.
    enum class Verdict : quint8 { Absent, NoValue, False, Unrecovered, True };
    /// What one replica has contributed.
    struct Server : QueriedServer
    {
        bool isKnown = false; // it has given a complete result
        bool isLate = false; // it must be asked again, outside the evaluation
        TimePoint lateTick{}; // of the late result that was used
    };
    struct Series
    {
        std::string labelsHash;
        Labels labels; // of the instance
        AlertValues values;
        Condition condition = Condition::Normal;
        std::optional<bool> isRecovered; // for a condition with a recovery threshold; decides once the instance is pending or firing
        std::optional<double> value; // of the condition
        Labels replaced{}; // see PreparedRule::replacedIn()
        std::string histogram{}; // see encodeHistogram(); if set, it is recorded instead of the value
        std::vector<Verdict> verdicts{}; // one for each of `servers`
    };
    /// Which of this server's own limits an evaluation reached.
    enum class Limit {
        None,
        Size, // of the result or the work
        Load, // time, or resources that the rule shares; the next evaluation may succeed
        Defect, // it threw, ran out of CPU time, or is refused after crashes
    };
    /// Why there are no series.
    struct EvaluationError
    {
        bool isError = false; // false: no data
        std::string refId, datasourceUid; // of the queries that caused it
        UserText text; // error message for users; empty for no data
        bool isUnreachable = false; // the data source is unreachable
        UserText reason{}; // Error::reason: for server administrators only
        Limit limit = Limit::None;
        bool isIncomplete = false; // the data source lacks a part of its data, so no alert may change
    };

    TimePoint tick{}; // the evaluation time, by the database's clock
    std::vector<Series> series;
    std::optional<EvaluationError> error;
    std::string warning{}; // shown as the rule's error, without affecting its alerts
    UserText notices{}; // see noticesOf(); they affect neither its alerts nor its health
    bool keepsAlerts = false; // new alerts fire, but none resolves; see UnrecordedMetrics
    /// For a recording rule whose data source has replicas: the series of each one that has responded, by its position.
    std::shared_ptr<const std::map<std::size_t, std::vector<Series>>> ofReplicas{};
    std::vector<Server> servers{}; // empty without replicas

    [[nodiscard]] bool isDefect() const { return error && error->limit == Limit::Defect; }
};

/// The last value of a series, or the single value of any other type.
[[nodiscard]] std::optional<double> lastOf(const MathValue &value);
/// The limit of this server that @p error reports.
[[nodiscard]] AlertOutcome::Limit limitOf(const PreparedRule &rule, const Error &error);

/// For an evaluation that ended with @p error before it had a result. The rule keeps its alerts.
[[nodiscard]] AlertOutcome notEvaluated(TimePoint tick, const Error &error);

/// Evaluates the expressions and the condition of @p rule on @p data, the results of its queries at @p tick. The work counts toward the
/// memory budget of @p data. Thread-safe.
[[nodiscard]] AlertOutcome evaluateOneReplica(const PreparedRule &rule, TimePoint tick, const QueryResults &data);

} // namespace mdash
