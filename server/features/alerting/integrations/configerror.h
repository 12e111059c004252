#pragma once

#include "features/alerting/routing/notificationconfig.h"

namespace mdash {

/// The reason why @p integration cannot send as configured, or empty if it can.
[[nodiscard]] UserText integrationConfigError(const Integration &integration, bool hasMailServer);

} // namespace mdash
