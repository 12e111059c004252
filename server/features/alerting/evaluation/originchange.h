#pragma once

#include "features/alerting/evaluation/alertstateupdate.h"

namespace mdash {

struct NotificationConfig;

/// advance(), or advanceChanged() if @p isRuleChanged, for a rule whose labels for its origin and its policy tree may have changed.
///
/// A firing alert keeps its origin until it resolves, and with it its fingerprint, groups, incidents and acknowledgement. A pending alert
/// takes the rule's origin and keeps its timer. So does a firing alert that would otherwise stay in shadow mode after its rule has left it.
/// A firing alert takes the rule's tree, but keeps its hash, which then differs from that of its labels.
[[nodiscard]] AlertStateUpdate advanceKeepingOrigin(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome,
                                                    const NotificationConfig &config, bool isRuleChanged);

} // namespace mdash
