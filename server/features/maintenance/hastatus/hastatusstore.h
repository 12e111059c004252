#pragma once

#include "api/alerting/hastatus.h"
#include "model/principal.h"
#include "platform/storage/database.h"

namespace mdash {

struct HaPeriod
{
    TimePoint from{}, to{};
    TimePoint recordedFrom{}; // older notifications are deleted
};

/// Counts what became of the notifications that the caller's organisation created in @p period.
[[nodiscard]] Result<HaStatus> readHaStatus(Database &database, const Principal &caller, const HaPeriod &period);

} // namespace mdash
