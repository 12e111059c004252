#pragma once

#include "features/alerting/evaluation/preparedrule.h"

namespace mdash {

/// What one evaluation of a rule found, whatever was the case before. Small, since nodes that do not record keep some.
struct AlertOutcome
{
    /// The most instances that a rule may have.
    static constexpr std::size_t mostInstances = 10'000;

    enum class Verdict { Normal, Alerting, NoData };
    struct Series
    {
        std::string labelsHash;
        Labels labels; // of the instance
        AlertValues values;
        Verdict verdict = Verdict::Normal;
        std::optional<bool> isRecovered; // of a condition with a recovery value: this decides once the instance is pending or fires
        std::optional<double> value; // of the condition
        Labels replaced{}; // see PreparedRule::replacedIn()
    };
    /// Why there are no series.
    struct Trouble
    {
        bool isError = false; // else there was no data
        std::string refId, datasourceUid; // of the queries that are to blame
        std::string text; // a sentence for people; empty without data
        bool isBlind = false; // the source answers nothing at all
        QString reason{}; // Error::reason: for server administrators only
    };

    qint64 tick = 0; // the evaluation's instant, ms of the database's clock
    std::vector<Series> series;
    std::optional<Trouble> trouble;
};

/// Evaluates the expressions of @p rule on @p data, the results of its queries at @p tick, and judges its condition. The work
/// counts toward the memory budget of @p data. Thread-safe.
[[nodiscard]] AlertOutcome judge(const PreparedRule &rule, qint64 tick, const QueryResults &data);

} // namespace mdash
