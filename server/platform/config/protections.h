#pragma once

#include "platform/config/confignotice.h"
#include "platform/config/settings.h"

namespace mdash {

/// Whether @p key is a restriction, or a secret with which clients get access to the node.
[[nodiscard]] bool isGuardKey(const SettingKey &key);

/// Whether /metrics was meant to need a password, but its user name or password is cut or missing.
[[nodiscard]] bool hasBrokenMetricsCredentials(const Settings &settings);

/// One error for each secret or restriction that is cut or missing, with the consequence. Ignores the sections that are not enabled.
[[nodiscard]] ConfigNotices brokenProtectionsOf(const Settings &settings);

/// Fails with InvalidInput if one is cut, or if a guard is missing. That must stop only a first start, because an upgrade must not end the
/// notifications.
[[nodiscard]] Result<void> requireWholeProtections(const Settings &settings);

} // namespace mdash
