#pragma once

#include "features/alerting/routing/notificationconfigstore.h"

namespace mdash {

/// Encrypts the secrets that earlier releases stored as ordinary settings of the types that they could not send to. Rewrites each stored
/// version in place, since its meaning stays the same. Those releases keep such a secret when they save, so a rollback loses nothing.
/// After the contract phase, it also seals the private settings of each version.
Result<void> encryptPlainSecrets(Database &database, NotificationConfigStore &configs);

} // namespace mdash
