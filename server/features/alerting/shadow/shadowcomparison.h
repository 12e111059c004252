#pragma once

#include "api/alerting/alertimport.h"
#include "base/epochtime.h"
#include "base/json.h"
#include "features/alerting/routing/notificationconfig.h"

namespace mdash {

/// One system's notifications, by a hash of receiver, alert, start time and status. Repeats and further integrations add no entries.
using ShadowNotifications = std::map<QString, AlertShadowNotification>;

/// Adds an entry for each alert in the webhook @p body of either system.
void addShadowNotifications(ShadowNotifications &messages, const JsonValue &body, const QString &receiver, TimePoint at);

/// Pairs the notifications of both systems, and fills in the counts and lists of the report. @p suffix was appended to contact point names
/// that were already in use.
[[nodiscard]] AlertShadowReport compareShadow(const ShadowNotifications &ours, const ShadowNotifications &theirs,
                                              const NotificationConfig &config, const QString &suffix, TimePoint now);

} // namespace mdash
