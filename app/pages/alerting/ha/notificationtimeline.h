#pragma once

#include "api/alertnotifications.h"
#include "widgets/factlist.h"

namespace mdash::console {

/// The steps of one notification, oldest first: its own alerts, its creation, and the last @p mostAttempts attempts.
[[nodiscard]] std::vector<Fact> messageTimeline(const NotificationDetails &message, std::size_t mostAttempts);

} // namespace mdash::console
