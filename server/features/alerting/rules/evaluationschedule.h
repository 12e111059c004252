#pragma once

#include "base/epochtime.h"
#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// When a rule is due and which shard holds its state. The same for all rules of a group and on every node. Times are by the database's
/// clock.
struct EvaluationSchedule
{
    static constexpr int shards = 64;

    int shard = 0;
    Millis interval{60'000}, offset{0}; // due at multiples of the interval plus the offset; whole seconds, to spread the groups

    [[nodiscard]] static EvaluationSchedule of(const AlertRule &rule);
    /// The last evaluation time at or before @p time.
    [[nodiscard]] TimePoint newest(TimePoint time) const
    {
        return TimePoint((time.time_since_epoch() - offset) / interval * interval + offset);
    }
    /// The first evaluation time after @p time.
    [[nodiscard]] TimePoint after(TimePoint time) const { return newest(time) + interval; }
};

} // namespace mdash
