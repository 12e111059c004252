#pragma once

#include "api/alertnotifications.h"
#include "widgets/factlist.h"

namespace mdash::console {

/// The timeline of one notification, oldest first: its alerts, its creation, and the last @p maxAttempts attempts.
[[nodiscard]] std::vector<Fact> notificationTimeline(const NotificationDetails &message, std::size_t maxAttempts);

} // namespace mdash::console
