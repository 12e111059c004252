#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// As tryStoringAlert(), but it also flushes the alert's group, claims the notification and records an attempt. Nothing is sent.
Result<void> tryDelivery(Database &database);

/// Call when the statements for one item have failed with @p error. Succeeds if that item is at fault, because the same statements work for
/// another.
Result<void> requireFaultOfItem(Database &database, const Error &error);

} // namespace mdash
