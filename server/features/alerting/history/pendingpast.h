#pragma once

#include "features/alerting/history/alerthistorystore.h"

namespace mdash {

/// What happened between an alert's first breach and its firing.
struct PendingPeriodPart
{
    enum class Cause { Pending, Paused, Edited, SourceFailed, NoData };
    TimePoint from{}, to{};
    Cause cause = Cause::Pending;
};

/// For @p alert, which began to fire after being pending since @p pendingSince. Where parts overlap, the first counts. They can leave gaps.
[[nodiscard]] Result<std::vector<PendingPeriodPart>> readPendingPast(Database &database, const AlertInstance &alert,
                                                                     TimePoint pendingSince);

} // namespace mdash
