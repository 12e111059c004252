#pragma once

#include "features/alerting/routing/integrationsettings.h"

namespace mdash {

/// Checks that each setting of a new or changed integration has a valid value and that the settings are consistent. Fails with InvalidInput
/// that names the setting and, for a template, the line.
[[nodiscard]] Result<void> checkSettingValues(const IntegrationSettings &settings);

/// Fails with InvalidInput if labels could decide which host gets the integration's credentials.
[[nodiscard]] Result<void> checkHostIsFixed(const IntegrationSettings &settings);
/// Whether @p url belongs to an Office 365 connector rather than a workflow.
[[nodiscard]] bool isTeamsConnectorUrl(std::string_view url);

/// Examples have such a placeholder as a webhook's URL, and Grafana stores it. Here it is stored with a warning.
[[nodiscard]] bool isBareHostName(std::string_view url);

} // namespace mdash
