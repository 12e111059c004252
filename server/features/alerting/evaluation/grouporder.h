#pragma once

#include "features/alerting/evaluation/preparedrule.h"

namespace mdash {

/// When a rule runs within one evaluation of its group.
struct GroupPosition
{
    /// The rule starts when the group's earlier stages have finished. Nullopt if it neither waits nor is waited for.
    std::optional<std::size_t> stage;
    bool readsGroup = false; // it may read a metric that a rule of its group writes
};

/// Orders the rules of one group so that the results equal those of running them one after another: a rule sees what the rules above it
/// wrote at this evaluation time, and not what those below it will write. Grafana rules are not ordered.
[[nodiscard]] std::vector<GroupPosition> orderInGroup(const std::vector<PreparedRulePtr> &rules);

} // namespace mdash
