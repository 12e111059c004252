#pragma once

#include "features/alerting/routing/integrationsettings.h"

namespace mdash {

/// For a new or changed integration: whether each setting has a value of its kind, and whether they fit together. Fails with InvalidInput
/// that names the setting, and the line of a template.
[[nodiscard]] Result<void> checkSettingValues(const IntegrationSettings &settings);

/// Fails with InvalidInput if labels could decide which host gets the integration's credentials.
[[nodiscard]] Result<void> checkHostIsFixed(const IntegrationSettings &settings);

} // namespace mdash
