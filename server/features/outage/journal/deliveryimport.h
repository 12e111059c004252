#pragma once

#include "features/outage/journal/deliveryentry.h"

namespace mdash {

/// Adds another node's attempt to the notification log, and corrects what its receiver is believed to hold. Safe to repeat, and in any
/// order, although attempts out of order can cause a duplicate. @p isOnCopy: the log lacks older notifications.
Result<void> importDelivery(Database &database, const DeliveryEntry &delivery, bool isOnCopy);

} // namespace mdash
