#pragma once

#include "features/alerting/history/notificationpaststore.h"

namespace mdash {

/// Accounts for all the time from NotificationPast::start until the notification was delivered or given up, or else until now. Pure.
[[nodiscard]] std::vector<NotificationWait> waitsOf(const NotificationDetails &details, const NotificationPast &past);
[[nodiscard]] std::vector<WaitTotal> totalsByCause(const std::vector<NotificationWait> &waits);

} // namespace mdash
