#pragma once

#include "base/error.h"
#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

/// Checks that all references within @p document resolve. Fails with InvalidInput that names the error and its location.
[[nodiscard]] Result<void> checkNotifications(const NotificationDocument &document);
/// Whether any policy sends to the contact point, or names the mute timing.
[[nodiscard]] bool usesContactPoint(const NotificationPolicy &policy, const QString &name);
[[nodiscard]] bool usesMuteTiming(const NotificationPolicy &policy, const QString &name);

} // namespace mdash
