#pragma once

#include "features/alerting/delivery/notificationhistory.h"

namespace mdash {

/// Explains a notification from the recorded data: why it was created, its delivery outcome, which node took over from which, and why it
/// may have arrived twice.
[[nodiscard]] UserTextList explain(const NotificationHistory::Found &message, const std::vector<NotificationAttempt> &attempts);

/// The first 50 alert instances that @p payload lists.
[[nodiscard]] std::vector<NotifiedAlert> alertsInPayload(std::string_view payload);

} // namespace mdash
