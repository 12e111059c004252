#pragma once

#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// When a rule is due, and in which shard its state is written. The rules of a group have the same; so has every node. Times are ms of
/// the database's clock.
struct AlertGrid
{
    static constexpr int shards = 64;

    int shard = 0;
    qint64 interval = 60'000, offset = 0; // due at multiples of the interval plus the offset, whole seconds that spread the groups

    [[nodiscard]] static AlertGrid of(const AlertRule &rule);
    /// The last instant up to @p time at which the rule was due.
    [[nodiscard]] qint64 newest(qint64 time) const { return (time - offset) / interval * interval + offset; }
};

} // namespace mdash
