#pragma once

#include "api/alerting/alertnotifications.h"
#include "widgets/factlist.h"
#include "widgets/lanechart.h"

namespace mdash::console {

/// The timeline of one notification, oldest first: its alerts, its waits, its creation, and the last @p maxAttempts attempts.
[[nodiscard]] std::vector<Fact> notificationTimeline(const NotificationDetails &message, std::size_t maxAttempts);
/// Both are empty if the node reports no waits.
[[nodiscard]] Cell totalWaitCell(const NotificationDetails &message);
[[nodiscard]] std::vector<Fact> waitTotalFacts(const NotificationDetails &message);
/// All causes side by side, from 0 to their sum, in the colours of those facts.
[[nodiscard]] std::vector<LaneChart::Band> waitTotalBands(const NotificationDetails &message);

} // namespace mdash::console
